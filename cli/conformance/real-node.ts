// The node of the recordings with real containers: the product's kubelet and containerd, the ptp CNI plugin, and a
// busybox image that was imported from a file.
import '../../workers/apis/core/pod/install-spec-checks.ts'
import { imageFor } from '../../workers/cluster/machine-images.ts'
import { programCatalog } from '../../workers/cluster/program-catalog.ts'
import { installService } from '../../workers/os/systemd/install-service.ts'
import { ImageStore } from '../../workers/runtime/containerd/core/image-store.ts'
import { criNamespace } from '../../workers/runtime/containerd/core/namespace.ts'
import { containerd } from '../../workers/runtime/containerd/main.ts'
import type { Program } from '../../workers/simulation/host.ts'
import type { Machine, MachineSpec } from '../../workers/simulation/machine.ts'
import type { Simulation } from '../../workers/simulation/simulation.ts'

const cniConfig = {
  cniVersion: '1.0.0',
  name: 'ptp',
  plugins: [{ type: 'ptp', ipam: { type: 'host-local', subnet: '10.88.0.0/24' } }],
}

const kubeletConfig = `apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: systemd
clusterDNS: [10.96.0.10]
clusterDomain: cluster.local
`

const containerdWithBusybox: Program = (host) => {
  const repository = 'docker.io/library/busybox'
  new ImageStore(host, criNamespace).add({
    id: `sha256:${'b'.repeat(64)}`,
    repository,
    repoTags: [`${repository}:1.36`],
    repoDigests: [],
    sizeBytes: 2_000_000,
    config: { Cmd: ['sh'], Env: ['PATH=/bin'] },
  })
  return containerd(host)
}

/** The caller installs the kubelet's kubeconfig. */
export function addRealNode(simulation: Simulation, size: MachineSpec): Machine {
  const spec = { ...size, role: 'worker' } as const
  const programs = new Map([...programCatalog, ['containerd', containerdWithBusybox]])
  const machine = simulation.addMachine(spec, programs, imageFor(spec, { machines: [spec] }))
  machine.disk.install('/etc/hostname', `${spec.name}\n`)
  machine.disk.install('/etc/resolv.conf', '')
  machine.disk.install('/etc/cni/net.d/00-ptp.conflist', JSON.stringify(cniConfig))
  machine.disk.install('/var/lib/kubelet/config.yaml', kubeletConfig)
  for (const name of ['containerd', 'kubelet'])
    installService(machine, {
      name,
      executable: name,
      args: name === 'kubelet' ? ['--kubeconfig=/etc/kubernetes/kubelet.conf'] : [],
      restartMs: 5000,
    })
  return machine
}
