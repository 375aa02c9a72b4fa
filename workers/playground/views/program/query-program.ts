// Finds the Deployment that runs the editor's program. Only pods of exactly the editor's text count, so that an error of an
// earlier version never marks a line. Logs have no history, so unlike a view it describes the present.
import { controllerOf, type KubeObject } from '#workers/apimachinery/object.ts'
import type { Deployment } from '#workers/apis/apps/types.ts'
import { isPodReady } from '#workers/apis/core/pod/conditions.ts'
import type { ConfigMap, Node, Pod, Service } from '#workers/apis/core/types.ts'
import type { ProgramQuery, ProgramStatus } from '#workers/contract/program-status.ts'
import type { Machine } from '#workers/simulation/machine.ts'
import { containerLogPath } from '#workers/well-known/container-log-path.ts'
import { lastError } from './last-error.ts'

type List = <T extends KubeObject>(kind: string, namespace?: string) => T[]

/** Of each log, only so many writes at the end are searched. */
const maxWrites = 300

export function queryProgram(
  query: ProgramQuery,
  objects: readonly KubeObject[],
  machineOf: (node: string) => Machine | undefined,
): ProgramStatus | undefined {
  const list: List = <T>(kind: string, namespace?: string) =>
    objects.filter((one) => one.kind === kind && (!namespace || one.metadata.namespace === namespace)) as T[]
  const find = (version: Version): Deployment | undefined =>
    list<Deployment>('Deployment').find(
      (one) => one.apiVersion === 'apps/v1' && versionOf(one, query, list) === version,
    )
  const deployment = find('same')
  if (!deployment) {
    const outdated = find('other')
    return outdated && { phase: 'outdated', url: urlOf(outdated, list) }
  }
  const pods = currentPods(deployment, list)
  const names = query.files.map(({ name }) => name)
  const errors = pods.map((pod) => lastError(logOf(pod, machineOf(pod.spec.nodeName ?? '')), names))
  const shown = (pods[errors.findIndex(Boolean)] ?? pods.find(hasExited) ?? pods[0])?.metadata
  return {
    phase: phaseOf(deployment, pods),
    url: urlOf(deployment, list),
    logsCommand: shown && `kubectl logs -n ${shown.namespace} ${shown.name}`,
    error: errors.find(Boolean),
  }
}

type Version = 'same' | 'other' | undefined

function versionOf({ metadata, spec }: Deployment, { files, image, checksum }: ProgramQuery, list: List): Version {
  const { containers, volumes = [] } = spec.template.spec
  if (image) {
    const found = containers.find((one) => one.image?.split(':')[0] === image.split(':')[0])
    return found && (found.image === image ? 'same' : 'other')
  }
  const data = volumes
    .flatMap(({ configMap }) =>
      configMap
        ? list<ConfigMap>('ConfigMap', metadata.namespace).filter((one) => one.metadata.name === configMap.name)
        : [],
    )
    .find((one) => one.data?.[files[0]?.name ?? ''] !== undefined)?.data
  // The ConfigMap changes before the Deployment does. A lesson's own commands may write no checksum, or another kind.
  const written = spec.template.metadata?.annotations?.['checksum/source']
  const isBehind = written?.length === checksum?.length && written !== checksum
  return data && (!isBehind && files.every(({ name, text }) => data[name] === text) ? 'same' : 'other')
}

function currentPods(deployment: Deployment, list: List): Pod[] {
  const revisionOf = ({ metadata }: KubeObject): string | undefined =>
    metadata.annotations?.['deployment.kubernetes.io/revision']
  const { uid, generation } = deployment.metadata
  const replicaSet = list('ReplicaSet').find(
    (one) => controllerOf(one)?.uid === uid && revisionOf(one) === revisionOf(deployment),
  )
  if (!replicaSet || deployment.status?.observedGeneration !== generation) return []
  return list<Pod>('Pod').filter(
    (pod) => controllerOf(pod)?.uid === replicaSet.metadata.uid && !pod.metadata.deletionTimestamp,
  )
}

function hasExited({ status }: Pod): boolean {
  return (status?.containerStatuses ?? []).some(
    ({ state, lastState }) => state?.terminated || (state?.waiting && lastState?.terminated),
  )
}

function phaseOf({ spec, status }: Deployment, pods: readonly Pod[]): ProgramStatus['phase'] {
  if (spec.replicas === 0) return 'stopped'
  if (pods.some(hasExited)) return 'exited'
  if (pods.some((pod) => pod.status?.phase === 'Running' && !isPodReady(pod))) return 'not-ready'
  return pods.filter(isPodReady).length === spec.replicas && status?.replicas === spec.replicas
    ? 'running'
    : 'rolling-out'
}

/** The previous and the current run of each container. */
function logOf({ metadata, status }: Pod, machine: Machine | undefined): string {
  return (status?.containerStatuses ?? [])
    .flatMap(({ name, restartCount }) =>
      [restartCount - 1, restartCount].map((attempt) => containerLogPath(metadata, { name, attempt })),
    )
    .flatMap((path) => machine?.disk.readLog(path).slice(-maxWrites) ?? [])
    .map((write) => (write as { readonly text?: string }).text ?? '')
    .join('')
}

function urlOf({ metadata, spec }: Deployment, list: List): string | undefined {
  const labels = spec.template.metadata?.labels ?? {}
  const port = list<Service>('Service', metadata.namespace)
    .filter(
      (one) => one.spec?.selector && Object.entries(one.spec.selector).every(([key, value]) => labels[key] === value),
    )
    .flatMap((one) => one.spec.ports ?? [])
    .find(({ nodePort }) => nodePort)?.nodePort
  const address = list<Node>('Node')
    .find((node) => node.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True'))
    ?.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address
  return port && address ? `http://${address}:${port}/` : undefined
}
