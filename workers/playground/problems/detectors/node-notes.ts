// The note about cgroup drivers that differ. What a real node then does depends on its systemd.
import type { Node } from '#workers/apis/core/types.ts'
import { because } from '../causes/table.ts'
import { type Finding, keyFor } from '../finding.ts'
import type { Survey } from '../survey.ts'

/** Their real images have cgroup v1, where two drivers can coexist. */
const hasCgroupV1 = /CentOS Linux 7|Ubuntu (1\d|20)\./

/** From 1.31 on, the kubelet adopts the driver of containerd 2. */
export function* cgroupDriverNotes(survey: Survey): Iterable<Finding> {
  for (const node of survey.context.list<Node>('Node')) {
    const { containerRuntimeVersion = '', osImage = '' } = node.status?.nodeInfo ?? {}
    const major = /^containerd:\/\/(\d+)/.exec(containerRuntimeVersion)?.[1]
    if (!major || (major !== '1' && minorOf(node) >= 31) || hasCgroupV1.test(osImage)) continue
    const { cgroupDriver: kubelet, containers = [] } = survey.reportOf(node.metadata.name) ?? {}
    // A pod keeps the driver that it was created with, so one of each means that the setting has changed.
    const drivers = containers.flatMap(({ pod, cgroup }) =>
      pod ? (cgroup.includes('.slice') ? 'systemd' : 'cgroupfs') : [],
    )
    if (kubelet && drivers[0] && !drivers.some((driver) => driver === kubelet))
      yield {
        ...because('cgroup-driver-mismatch', { node: node.metadata.name, kubelet, runtime: drivers[0] }),
        object: keyFor(node),
        evidence: '',
        command: `ssh ${node.metadata.name} crictl info`,
      }
  }
}

function minorOf({ status }: Node): number {
  return Number(status?.nodeInfo?.kubeletVersion?.split('.')[1])
}
