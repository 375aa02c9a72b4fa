import type { ContainerStatus, Pod } from '../../apis/core/types.ts'
import type { ContainerSummary } from '../../contract/view-models/container-summary.ts'

/** In the order in which they start. Empty until a kubelet has reported them. */
export function containerSummaries({ spec, status }: Pod): ContainerSummary[] {
  const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
  return [...(spec.initContainers ?? []), ...spec.containers].flatMap((container) => {
    const { name, image = '', restartPolicy } = container
    const own = statuses.find((one) => one.name === name)
    if (!own) return []
    const role = spec.containers.includes(container) ? 'main' : restartPolicy === 'Always' ? 'sidecar' : 'init'
    const reason = (own.state?.waiting ?? own.state?.terminated)?.reason ?? ''
    return { name, image, role, phase: phaseOf(own), isReady: own.ready === true, status: reason }
  })
}

function phaseOf({ state }: ContainerStatus): ContainerSummary['phase'] {
  if (state?.running) return 'running'
  if (state?.terminated) return state.terminated.exitCode === 0 ? 'completed' : 'crashed'
  return state?.waiting?.reason === 'CrashLoopBackOff' ? 'crashed' : 'waiting'
}
