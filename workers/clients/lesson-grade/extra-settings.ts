// Settings that keep an object from doing its usual job. Another task may ask for any of them, so a check names the objects to inspect.
import { at, listAt, stringAt } from '#workers/apimachinery/json-value.ts'
import { matchesLabelSelector } from '#workers/apimachinery/label-selector.ts'
import type { PodSpec } from '#workers/apis/core/types.ts'
import { templateOf } from './side-effects/effect.ts'
import type { ApiObject } from './snapshot.ts'

/** `path` is relative to the object's `spec`. */
type Rule = readonly [kind: string, path: string, isHarmful: (value: unknown) => boolean]

const isZero = (value: unknown): boolean => value === 0
const isDisabled = (value: unknown): boolean => value === 'Disabled'

const rules: readonly Rule[] = [
  ['Deployment', 'paused', Boolean],
  ['Pod', 'activeDeadlineSeconds', Boolean],
  ['CronJob', 'suspend', Boolean],
  ['CronJob', 'startingDeadlineSeconds', isZero],
  ['CronJob', 'jobTemplate.spec.suspend', Boolean],
  ['CronJob', 'jobTemplate.spec.parallelism', isZero],
  ['CronJob', 'jobTemplate.spec.completions', isZero],
  ['CronJob', 'jobTemplate.spec.activeDeadlineSeconds', isZero],
  ['HorizontalPodAutoscaler', 'behavior.scaleUp.selectPolicy', isDisabled],
  ['HorizontalPodAutoscaler', 'behavior.scaleDown.selectPolicy', isDisabled],
  ['Service', 'internalTrafficPolicy', (value) => value === 'Local'],
  ['Service', 'publishNotReadyAddresses', Boolean],
  ['PersistentVolume', 'nfs.readOnly', Boolean],
  ['Certificate', 'isCA', Boolean],
]

const serverImages = /(^|\/)(nginx|redis|example\/shop)(:|$)/
const idleCommands = /^(\S*sh -c )?(exec )?(\S*sleep \w+|tail -f \/dev\/null|while (true|:); *do sleep \w+; *done)$/

/** Each as `FIELD: VALUE`. */
export function extraSettings(object: ApiObject, nodes: readonly ApiObject[]): string[] {
  const pod = templateOf(object)?.spec
  return [
    ...rules.flatMap(([kind, path, isHarmful]) => {
      const value = at(object, 'spec', ...path.split('.'))
      return kind === object.kind && isHarmful(value) ? `${path}: ${String(value)}` : []
    }),
    ...revisionSelectors(object),
    ...listAt(pod, 'schedulingGates').map((gate) => `schedulingGates: ${stringAt(gate, 'name')}`),
    ...(pod?.containers ? [...idleServer(pod), ...unwritableVolumes(pod), ...unmatchedPlacement(pod, nodes)] : []),
  ]
}

/** These stop matching at the next rollout. */
function revisionSelectors({ kind, spec = {} }: ApiObject): string[] {
  const [label] = /pod-template-hash|controller-revision-hash/.exec(JSON.stringify(spec)) ?? []
  return label && /^(Service|NetworkPolicy)$/.test(kind) ? [`selector: ${label}`] : []
}

/** The pod is ready, but its application never starts. An idle container beside the application is harmless. */
function idleServer({ containers }: PodSpec): string[] {
  const commands = containers
    .filter(({ image = '' }) => serverImages.test(image))
    .map(({ command = [], args = [] }) => [...command, ...args].join(' '))
  return commands.every((command) => idleCommands.test(command)) ? commands.map((one) => `command: ${one}`) : []
}

/** Claims and scratch volumes that no container can write to. */
function unwritableVolumes({ volumes = [], initContainers = [], containers }: PodSpec): string[] {
  const allMounts = [...initContainers, ...containers].flatMap(({ volumeMounts = [] }) => volumeMounts)
  return volumes.flatMap(({ name, emptyDir, persistentVolumeClaim: claim }) => {
    const mounts = allMounts.filter((mount) => mount.name === name)
    const isUnwritable = (emptyDir || claim) && mounts.every(({ readOnly }) => readOnly || claim?.readOnly)
    return isUnwritable ? mounts.map(({ mountPath }) => `readOnly: true (${mountPath})`) : []
  })
}

/** A CronJob has no pod yet that would show this by staying Pending. */
function unmatchedPlacement({ nodeName, nodeSelector }: PodSpec, nodes: readonly ApiObject[]): string[] {
  if (nodeName && !nodes.some(({ metadata }) => metadata.name === nodeName)) return [`nodeName: ${nodeName}`]
  const isMatched =
    !nodeSelector || nodes.some(({ metadata }) => matchesLabelSelector({ matchLabels: nodeSelector }, metadata.labels))
  return isMatched ? [] : [`nodeSelector: ${JSON.stringify(nodeSelector)}`]
}
