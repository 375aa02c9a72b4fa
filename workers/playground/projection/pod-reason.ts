// Why a pod does not run. Evidence counts only while the pod's status agrees with it, so a reason never outlasts the
// state that it explains. The API has some causes only as messages, whose wording is upstream's.
import type { ContainerStatus, Event, Pod } from '../../apis/core/types.ts'
import type { NodeRejection, PodReason } from '../../contract/pod-reason.ts'
import type { PodView } from '../../contract/views.ts'
import { epochMs } from '../../simulation/process-host.ts'

type Probe = 'readiness' | 'liveness' | 'startup'

/** A container that refuses its readiness probe's connection this soon after its start may only be slow to listen. */
const startingMs = 15_000

/** What the scheduler and Events add to a pod's status. A probe has the virtual time of its latest failure. */
export type PodEvidence = Readonly<Partial<Record<`${Probe | 'refused'} ${string}`, number>>> & {
  readonly rejection?: NodeRejection | undefined
  readonly setUp?: PodReason
}

export function evidenceOf({ reason, message = '', involvedObject }: Event, atMs: number): PodEvidence | undefined {
  if (reason === 'FailedMount') return { setUp: missingInput(message) ?? 'mount' }
  if (reason === 'FailedAttachVolume') return { setUp: 'mount' }
  if (reason === 'FailedCreatePodSandBox') return { setUp: 'sandbox' }
  if (reason !== 'Unhealthy' && reason !== 'Killing') return undefined
  // Liveness and startup probes may fail a few times without effect, so only the kill counts.
  const probe = /^Readiness|(liveness|startup)(?= probe, will)/.exec(message)?.[0].toLowerCase()
  if (!probe) return undefined
  const name = involvedObject.fieldPath?.split(/[{}]/)[1]
  return { [`${probe} ${name}`]: atMs, ...(message.includes('connection refused') && { [`refused ${name}`]: atMs }) }
}

export function podReason({ metadata, spec, status = {} }: Pod, evidence: PodEvidence = {}): PodView['why'] {
  if (metadata.deletionTimestamp || status.phase === 'Succeeded') return undefined
  if (!spec.nodeName) {
    if (spec.schedulingGates?.length) return 'gated'
    if (evidence.rejection) return status.nominatedNodeName ? 'preempting' : evidence.rejection
    return spec.schedulerName === 'default-scheduler' ? 'queued' : 'other-scheduler'
  }
  if (status.reason === 'OutOfcpu') return 'cpu'
  if (status.reason === 'OutOfmemory') return 'memory'
  if (status.phase === 'Failed') return undefined
  const { initContainerStatuses: inits = [], containerStatuses = [], conditions } = status
  for (const container of [...inits, ...containerStatuses]) {
    const reason = container.ready ? undefined : containerReason(container, evidence)
    if (reason) return reason === 'crashing' && inits.includes(container) ? 'init' : reason
  }
  const isSetUp = conditions?.some((one) => one.type === 'PodReadyToStartContainers' && one.status === 'True')
  return isSetUp || status.phase === 'Running' ? undefined : evidence.setUp
}

function containerReason(
  { name, state, lastState, restartCount }: ContainerStatus,
  evidence: PodEvidence,
): PodReason | undefined {
  const { reason = '', message = '' } = state?.waiting ?? {}
  if (reason === 'InvalidImageName') return 'image-name'
  if (reason.includes('Image')) {
    if (/no basic auth|unauthorized/i.test(message)) return 'image-denied'
    return /: not found|does not exist|not present/.test(message) ? 'image-missing' : 'image-pull'
  }
  if (reason === 'CreateContainerConfigError') return missingInput(message) ?? 'config'
  if (reason.endsWith('ContainerError')) return 'start'
  const isLooping = reason === 'CrashLoopBackOff'
  const ended = isLooping ? lastState?.terminated : state?.terminated
  const startedAtMs = Date.parse((state?.running ?? ended)?.startedAt ?? '') - epochMs
  const hasFailed = (probe: Probe): boolean => (evidence[`${probe} ${name}`] ?? Number.NaN) >= startedAtMs
  if (!ended) {
    if (!hasFailed('readiness')) return undefined
    const failedAtMs = evidence[`readiness ${name}`] ?? 0
    return evidence[`refused ${name}`] === failedAtMs && failedAtMs - startedAtMs < startingMs
      ? 'starting'
      : 'readiness'
  }
  if (ended.reason === 'OOMKilled') return 'out-of-memory'
  if (ended.reason === 'StartError') return 'start'
  if (hasFailed('liveness')) return 'liveness'
  if (hasFailed('startup')) return 'startup'
  if (ended.exitCode === 0) return isLooping ? 'exiting' : undefined
  return isLooping || restartCount > 0 ? 'crashing' : undefined
}

function missingInput(message: string): PodReason | undefined {
  if (/secret "[^"]+" not found/.test(message)) return 'secret'
  if (/configmap "[^"]+" not found/.test(message)) return 'config-map'
  return /couldn't find key|non-existent \w+ key/.test(message) ? 'key' : undefined
}
