// The fields that bear on a rollout, a load or the loss of a node, and the values that are worth trying.
import { fieldName } from '#common/wording/field-name.ts'
import { jsonEqual } from '../../apimachinery/json-equal.ts'
import { at, listAt } from '../../apimachinery/json-value.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import type { Topic, Variable } from '../../contract/experiment.ts'

type Path = Variable['path']

export type Related = {
  readonly workload: KubeObject
  readonly autoscaler: KubeObject | undefined
  readonly budget: KubeObject | undefined
  /** On which the pods are sent requests. */
  readonly port: unknown
}

const podSpec = ['spec', 'template', 'spec']
const container = [...podSpec, 'containers', 0]

/** Without `offered`, a number is halved and doubled, and a block is left out. */
export function variableOf(
  object: KubeObject,
  path: Path,
  topics: readonly Topic[] = [],
  offered?: readonly unknown[],
): Variable {
  const { kind = '', metadata } = object
  const value = at(object, ...path)
  const candidates = (offered ?? neighborsOf(value)).filter((one) => !jsonEqual(one, value)).slice(0, 2)
  const { uid, namespace = '', name } = metadata
  const origin = uid ? { uid } : { newObject: object }
  return { kind, namespace, name, path, label: fieldName(path), topics, value, candidates, ...origin }
}

function neighborsOf(value: unknown): readonly unknown[] {
  if (typeof value === 'object') return [undefined]
  const [, digits, unit = ''] = /^(\d+(?:\.\d+)?)([a-zA-Z]{0,2}|%)$/.exec(String(value)) ?? []
  if (typeof value === 'boolean') return [!value]
  if (digits === undefined) return [undefined]
  const amount = Number(digits)
  if (typeof value === 'number') return amount > 1 ? [Math.floor(amount / 2), 2 * amount] : [amount + 1, amount + 4]
  return [amount / 2, 2 * amount].map((one) => `${unit === '%' || unit === 'm' ? Math.ceil(one) : one}${unit}`)
}

export function suggestedVariables({ workload, autoscaler, budget, port }: Related): Variable[] {
  const { namespace, name } = workload.metadata
  const selector = at(workload, 'spec', 'selector')
  const own = (topics: readonly Topic[], path: Path, ...ifAbsent: unknown[]): Variable =>
    variableOf(workload, path, topics, at(workload, ...path) === undefined ? ifAbsent : undefined)
  const rolling = ['spec', workload.kind === 'Deployment' ? 'strategy' : 'updateStrategy', 'rollingUpdate']
  const bounds = Object.entries({ maxSurge: ['100%', 1, '50%'], maxUnavailable: [0, '50%', 1] }).flatMap(
    ([key, offered]) =>
      at(workload, ...rolling, key) === undefined ? [] : variableOf(workload, [...rolling, key], ['rollout'], offered),
  )
  const replicas = Number(at(workload, 'spec', 'replicas'))
  const spread = {
    maxSkew: 1,
    topologyKey: 'kubernetes.io/hostname',
    whenUnsatisfiable: 'DoNotSchedule',
    nodeTaintsPolicy: 'Honor',
    labelSelector: selector,
  }
  const newBudget = {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name, namespace },
    spec: { selector },
  } as KubeObject
  const budgetKey = at(budget, 'spec', 'maxUnavailable') === undefined ? 'minAvailable' : 'maxUnavailable'
  return [
    ...(autoscaler ? autoscalerVariables(autoscaler) : []),
    ...(port ? [own(['rollout'], [...container, 'readinessProbe'], { tcpSocket: { port }, periodSeconds: 2 })] : []),
    own(['rollout'], [...container, 'lifecycle', 'preStop'], { sleep: { seconds: 5 } }),
    ...bounds,
    own(['rollout'], ['spec', 'minReadySeconds'], 5, 15),
    ...(replicas > 0 && !autoscaler
      ? [variableOf(workload, ['spec', 'replicas'], ['load', 'node'], [replicas + 1, 2 * replicas + 2])]
      : []),
    own(['load'], [...container, 'resources', 'limits', 'cpu'], '250m', '1'),
    own(['load'], [...container, 'resources', 'requests', 'cpu'], '100m', '500m'),
    own(['load'], [...container, 'resources', 'limits', 'memory'], '128Mi', '512Mi'),
    own(['node'], [...podSpec, 'topologySpreadConstraints'], [spread]),
    variableOf(budget ?? newBudget, ['spec', budgetKey], ['node'], budget ? undefined : [1, Math.max(2, replicas)]),
    ...tolerationVariables(workload),
  ]
}

function autoscalerVariables(autoscaler: KubeObject): Variable[] {
  const targets = listAt(autoscaler, 'spec', 'metrics').flatMap((metric, index) =>
    at(metric, 'resource', 'target', 'averageUtilization') === undefined
      ? []
      : variableOf(
          autoscaler,
          ['spec', 'metrics', index, 'resource', 'target', 'averageUtilization'],
          ['load'],
          [30, 90, 60],
        ),
  )
  return [
    ...targets,
    variableOf(autoscaler, ['spec', 'behavior', 'scaleDown', 'stabilizationWindowSeconds'], ['load'], [0, 60, 300]),
    ...['minReplicas', 'maxReplicas'].map((key) => variableOf(autoscaler, ['spec', key], ['load'])),
  ]
}

/** Pods get these two tolerations with 300 seconds, unless their template has them. */
function tolerationVariables(workload: KubeObject): Variable[] {
  const path = [...podSpec, 'tolerations']
  const written = listAt(workload, ...path)
  const keys = ['not-ready', 'unreachable'].map((name) => `node.kubernetes.io/${name}`)
  const others = written.filter((one) => !keys.includes(String(at(one, 'key'))))
  const tolerating = (tolerationSeconds: number): unknown[] => [
    ...others,
    ...keys.map((key) => ({ key, operator: 'Exists', effect: 'NoExecute', tolerationSeconds })),
  ]
  const variable = variableOf(workload, path, ['node'], [10, 60, 300].map(tolerating))
  return workload.kind === 'DaemonSet' ? [] : [variable]
}
