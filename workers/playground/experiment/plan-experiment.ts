// Reads from the user's run what an experiment can repeat, and what it can vary.
import { needsConversion } from '#common/recording/earlier-work.ts'
import { at, listAt } from '../../apimachinery/json-value.ts'
import { matchesLabelSelector } from '../../apimachinery/label-selector.ts'
import type { LabelSelector } from '../../apimachinery/meta-types.ts'
import { controllerOf, type KubeObject, keyOf } from '../../apimachinery/object.ts'
import type { ActionResult } from '../../contract/chart.ts'
import type { Episode, ExperimentPlan, ExperimentQuery, Topic } from '../../contract/experiment.ts'
import type { RecordedInput, Recording } from '../../contract/recording.ts'
import type { Playground } from '../playground.ts'
import { podLabelsOf } from '../references/references-of.ts'
import { keyOfSubject } from '../series/series-store.ts'
import { servicesSelecting } from '../views/traffic-targets.ts'
import { suggestedVariables, variableOf } from './variables.ts'

/** How long a trial goes on after the original had settled. Under a load, another value may bring its trouble later. */
const tailsMs: Readonly<Record<Topic, number>> = { rollout: 10_000, node: 10_000, load: 120_000 }

export async function planExperiment(
  playground: Playground,
  query: ExperimentQuery,
): Promise<ExperimentPlan | undefined> {
  const context = await playground.viewContext()
  const asked = 'uid' in query ? playground.liveObjects.find(({ metadata }) => metadata.uid === query.uid) : undefined
  const inNamespace = (kind: string): readonly KubeObject[] =>
    context.list(kind, 'workload' in query ? query.workload.split('/')[0] : asked?.metadata.namespace)
  const relatedTo = (workload: KubeObject): readonly (KubeObject | undefined)[] => [
    inNamespace('HorizontalPodAutoscaler').find(
      (one) => at(one, 'spec', 'scaleTargetRef', 'name') === workload.metadata.name,
    ),
    inNamespace('PodDisruptionBudget').find((one) =>
      matchesLabelSelector(at(one, 'spec', 'selector') as LabelSelector, podLabelsOf(workload)),
    ),
    ...servicesSelecting(context, workload.metadata.namespace, podLabelsOf(workload)),
  ]
  const workload = ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet']
    .flatMap(inNamespace)
    .filter((one) => !controllerOf(one))
    .find((one) =>
      'workload' in query
        ? keyOf(one) === query.workload
        : [one, ...relatedTo(one)].some((related) => related?.metadata.uid === query.uid),
    )
  if (!workload) return undefined

  const [autoscaler, budget, service] = relatedTo(workload)
  const [servicePort] = listAt(service, 'spec', 'ports')
  const variables = suggestedVariables({ workload, autoscaler, budget, port: at(servicePort, 'targetPort') })
  if (asked && 'uid' in query) {
    const index = variables.findIndex((one) => at(one, 'uid') === query.uid && `${one.path}` === `${query.path}`)
    variables.unshift(...(index < 0 ? [variableOf(asked, query.path)] : variables.splice(index, 1)))
  }

  const subject = { type: 'workload', name: keyOf(workload) } as const
  const { chart, atMs } = await playground.view({ type: 'charts', subject: subject.name })
  const gauges = playground.run.laptop.series.store.subjects.get(keyOfSubject(subject))?.gauges
  const results = chart?.results ?? []
  const episodes = results.map((result, index): Episode => {
    const endMs = result.atMs + result.tookMs
    const isRolling = gauges?.get('maxExisting')?.between(result.atMs, endMs, 'highest') !== undefined
    const topic = topicOf(result, isRolling)
    return {
      result,
      topic,
      untilMs: Math.min((results[index + 1]?.atMs ?? atMs + 1) - 1, endMs + tailsMs[topic]),
      isCutOff: topic === 'load' && !result.isOver,
      isFromRest: gauges?.get('unsettled')?.between(result.atMs - 2, result.atMs - 1, 'highest') === 0,
    }
  })
  const recording = await playground.recording(undefined, 'none')
  return {
    subject,
    target: chart?.requests?.target,
    recording: {
      ...fromBefore(recording, gauges?.get('existing')?.startMs ?? 0),
      inputs: recording.inputs.map((input) => withKnownCosts(playground, input)),
    },
    endsMs: playground.run.endsMs,
    episodes,
    variables,
  }
}

function topicOf({ actions }: ActionResult, isRolling: boolean): Topic {
  const has = (pattern: RegExp): boolean =>
    actions.some(({ what, values }) => pattern.test(`${what} ${values['line'] ?? ''}`))
  if (has(/^(power|partition|machine|unit|crash)|\b(drain|taint|delete (pod|po|node))/)) return 'node'
  return has(/^traffic/) && !isRolling ? 'load' : 'rollout'
}

/** A run that was restored after `atMs` is replayed from its boot, if today's engine can do that. */
function fromBefore(recording: Recording, atMs: number): Recording {
  const { base, ...whole } = recording
  return base && base.atMs >= atMs && base.inputCount > 0 && !needsConversion(whole) ? whole : recording
}

/** The assumed cost of a request follows from a workload's limit. With another limit it must stay the same. */
function withKnownCosts({ trafficFlows }: Playground, input: RecordedInput): RecordedInput {
  if (input.type !== 'chaos' || input.fault.type !== 'traffic') return input
  const { atMs, fault } = input
  const flow = trafficFlows.findLast((one) => one.fault.target === fault.target && one.startedAtMs <= atMs)
  const costs = flow?.settingsAt(atMs).costs
  return costs && !fault.costs ? { ...input, fault: { ...fault, costs } } : input
}
