// What a pod template needs and the cluster lacks. It is read from the template, so it is found before any pod gets that far.

import { stringAt } from '#workers/apimachinery/json-value.ts'
import type { KubeObject } from '#workers/apimachinery/object.ts'
import type { ConfigMap, Pod } from '#workers/apis/core/types.ts'
import type { ObjectKey } from '#workers/contract/problems.ts'
import { nearest } from '#workers/lib/similar-names.ts'
import { referencesOf } from '../../references/references-of.ts'
import { type App, isOutdated } from '../apps.ts'
import { effectText } from '../causes/effect-text.ts'
import { because } from '../causes/table.ts'
import { describeCommand, type Finding, keyFor, keyText } from '../finding.ts'
import { keysOf } from '../keys-of.ts'
import { missingObject } from '../missing-object.ts'
import { objectStandIn } from '../stand-ins.ts'
import type { Survey } from '../survey.ts'

type Use = {
  readonly field: string
  readonly key: string | undefined
  readonly app: App
  readonly target: ObjectKey
  /** Set if only this pod still has the reference, which the template no longer has. */
  readonly outdated?: Pod
}

/** The object may come later in the same file. */
const graceMs = 3000
/** A Job or an operator may be about to create a Secret. */
const generatorMs = 90_000

export function* referenceProblems(survey: Survey): Iterable<Finding> {
  const uses = survey.apps
    .filter((app) => app.isWanted && survey.ageMs(app.object) >= graceMs)
    .flatMap((app) => withOutdatedUses(app, usesIn(app, app.object)))
  for (const use of uses) {
    const { app, target, key, outdated } = use
    const object = survey.get<ConfigMap>(target.kind, target.namespace, target.name)
    const keys = object ? keysOf(object) : []
    if (object ? key === undefined || keys.includes(key) : isExpected(survey, use)) continue
    const base = {
      object: keyFor(app.object),
      field: use.field,
      evidence: `${use.field}: ${object ? key : target.name}`,
      apps: [app],
      pods: outdated ? [outdated] : app.pods.filter((pod) => isBlockedBy(target.kind, pod)),
    }
    const remedy = outdated && { advice: effectText.outdatedPod(outdated.metadata.name), standIn: undefined }
    if (object && key !== undefined) {
      const similar = nearest(key, keys)
      yield {
        ...base,
        ...because('missing-key', { target, key, keys: similar ? [similar] : keys }),
        subject: `${keyText(target)} ${key}`,
        field: `${base.field}.key`,
        command: describeCommand(object),
        ...remedy,
      }
      continue
    }
    const wanted = uses.flatMap(
      (one) => (one.target.name === target.name && keyText(one.target) === keyText(target) && one.key) || [],
    )
    yield {
      ...base,
      ...missingObject(survey, target, { keys: wanted, isEnvironment: use.field.includes('.envFrom') }),
      needs: wanted.length > 0 ? { keys: [...new Set(wanted)] } : undefined,
      standIn: objectStandIn(target, wanted),
      ...remedy,
    }
  }
}

function usesIn(app: App, object: KubeObject): Use[] {
  // The scheduler reports a missing claim of devices.
  return referencesOf(object)
    .filter(({ isOptional, kind }) => !isOptional && !kind.startsWith('ResourceClaim'))
    .flatMap(({ kind, namespace, name, field, keys }): Use[] =>
      (keys.length > 0 ? keys : [{ key: undefined, field }]).map((use) => ({
        ...use,
        app,
        target: { kind, namespace, name },
      })),
    )
}

/** Adds the configuration that a StatefulSet's pod of an earlier revision still waits for. */
function withOutdatedUses(app: App, current: readonly Use[]): Use[] {
  const isCurrent = ({ target, key }: Use): boolean =>
    current.some((one) => one.key === key && keyText(one.target) === keyText(target))
  const earlier = app.pods
    .filter((pod) => isOutdated(app.object, pod) && isBlockedBy('Secret', pod))
    .flatMap((pod) =>
      usesIn(app, pod)
        .filter((use) => /^(ConfigMap|Secret)$/.test(use.target.kind) && !isCurrent(use))
        .map((use) => ({ ...use, field: use.field.replace(/^spec/, app.specField), outdated: pod })),
    )
  return [...current, ...earlier]
}

/** Whether something is about to create the object, or its document was rejected, which is then the cause. */
function isExpected(survey: Survey, { app, target }: Use): boolean {
  if (survey.rejected.has(keyText(target))) {
    for (const pod of app.pods) if (isBlockedBy(target.kind, pod)) survey.explained.add(pod)
    return true
  }
  return target.kind === 'Secret' && isSecretExpected(survey, app.object, target)
}

/** Whether a Job or cert-manager may still create the Secret that `user` refers to. */
export function isSecretExpected(survey: Survey, user: KubeObject, { namespace, name }: ObjectKey): boolean {
  if (survey.ageMs(user) > generatorMs) return false
  const isJobRunning = survey.apps.some(
    (one) => one.object !== user && one.object.kind === 'Job' && one.isWanted && one.namespace === namespace,
  )
  return (
    isJobRunning ||
    survey.context.list('Certificate', namespace).some((one) => stringAt(one, 'spec', 'secretName') === name)
  )
}

/** A missing claim keeps a pod from a node. Missing configuration keeps it from starting there. */
function isBlockedBy(kind: string, { spec, status }: Pod): boolean {
  if (kind === 'PersistentVolumeClaim') return !spec.nodeName
  const reasons = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].map(
    ({ state }) => state?.waiting?.reason,
  )
  const isCreating = reasons.every((reason) => reason === 'ContainerCreating' || reason === 'PodInitializing')
  return Boolean(spec.nodeName) && (isCreating || reasons.includes('CreateContainerConfigError'))
}
