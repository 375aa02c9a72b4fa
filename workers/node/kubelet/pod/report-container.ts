import type { Pod } from '#workers/apis/core/types.ts'
import type { ContainerEvent, ContainerReport } from '#workers/protocols/container-report.ts'
import type { Host } from '#workers/simulation/host.ts'

/** For the pod view. */
export function reportContainer(host: Host, pod: Pod, container: string, event: ContainerEvent): void {
  host.trace.state({ pod: pod.metadata, container, event } satisfies ContainerReport, 'container')
}
