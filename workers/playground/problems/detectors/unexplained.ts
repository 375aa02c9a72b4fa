// Quotes what the cluster keeps reporting and no other detector accounts for. Its cause is unknown, so it is only a warning.
import { at, listAt, stringAt } from '#workers/apimachinery/json-value.ts'
import type { KubeObject } from '#workers/apimachinery/object.ts'
import { because } from '../causes/table.ts'
import { describeCommand, type Finding, keyFor, keyText, shorten } from '../finding.ts'
import { conditionOf, type Survey } from '../survey.ts'

/** Longer than a new autoscaler waits for its first metrics. */
const graceMs = 90_000
const minRepeats = 3
const failingCondition =
  /^((Ready|Available|Progressing|Accepted|Programmed|ResolvedRefs|AbleToScale|ScalingActive|NamesAccepted)=False|\w*(Failure|Failed|Error|Degraded|Stalled)=True)$/
/** These describe a choice, or a rollout that has not reached its deadline. */
const expectedReason = /^(ScalingDisabled|MinimumReplicasUnavailable)$/
/** Their detectors read every condition, and know which ones are harmless. */
const fullyReadKind = /^(Pod|Node|Job|ReplicaSet|Event)$/

export function* unexplainedWarnings(survey: Survey, findings: readonly Finding[]): Iterable<Finding> {
  // Anything can follow from a fault of the cluster itself.
  if (
    findings.some(
      ({ isWarning, object }) =>
        !isWarning && (/^(Node|Machine)$/.test(object.kind) || object.namespace === 'kube-system'),
    )
  )
    return
  const covered = new Set(
    findings.flatMap(({ object, effects = [] }) => [object, ...effects.map((one) => one.object)].map(keyText)),
  )
  for (const [object, cause, name, message] of [...failingConditions(survey), ...repeatedWarnings(survey)]) {
    const target = (field: string): string => stringAt(object, 'spec', 'scaleTargetRef', field)
    const scaled = target('kind') && survey.get(target('kind'), object.metadata.namespace ?? '', target('name'))
    const app = survey.appOf(scaled || object)
    const key = keyFor(survey.appOf(object)?.object ?? object)
    if (covered.has(keyText(key)) || (app && survey.troubled.has(app))) continue
    covered.add(keyText(key))
    yield {
      ...because(cause, { object: key, name, message: shorten(message) }),
      object: key,
      evidence: message,
      command: describeCommand(object),
    }
  }
}

type Report = readonly [KubeObject, cause: 'failing-condition' | 'repeated-warning', name: string, message: string]

function* failingConditions(survey: Survey): Iterable<Report> {
  for (const { object } of survey.context.viewState.objects.values()) {
    if (fullyReadKind.test(object.kind ?? '')) continue
    const statuses = [
      object['status'],
      ...listAt(object, 'status', 'parents'),
      ...listAt(object, 'status', 'listeners'),
    ]
    for (const condition of statuses.flatMap((status) => listAt(status, 'conditions'))) {
      const read = (field: string): string => stringAt(condition, field)
      const name = `${read('type')}=${read('status')}`
      if (
        failingCondition.test(name) &&
        !expectedReason.test(read('reason')) &&
        Math.min(survey.ageMs(object), survey.since(read('lastTransitionTime'))) >= graceMs
      )
        yield [object, 'failing-condition', name, read('message') || read('reason')]
    }
  }
}

function* repeatedWarnings(survey: Survey): Iterable<Report> {
  for (const event of survey.context.list('Event')) {
    const count = Number(at(event, 'series', 'count') ?? at(event, 'count'))
    if (at(event, 'type') !== 'Warning' || !(count >= minRepeats)) continue
    const reason = stringAt(event, 'reason')
    const involved = survey.context.viewState.objects.get(stringAt(event, 'involvedObject', 'uid'))
    const quietMs = survey.context.atMs - survey.writtenAtMs(event)
    const spanMs = survey.ageMs(event) - quietMs
    // Events outlive their causes. One is over if its object has changed since, or if it is overdue.
    if (
      !involved ||
      involved.atMs > survey.writtenAtMs(event) ||
      spanMs < graceMs ||
      quietMs > (3 * spanMs) / (count - 1)
    )
      continue
    const isStarting = reason === 'Unhealthy' && conditionOf(involved.object, 'Ready')?.status !== 'True'
    if (!isStarting && !reason.startsWith('StandIn'))
      yield [involved.object, 'repeated-warning', reason, stringAt(event, 'message')]
  }
}
