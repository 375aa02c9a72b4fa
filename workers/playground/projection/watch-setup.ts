// Reports how far each bare machine has been set up. Kernel settings have no change events, so it polls.
import type { Cluster } from '../../cluster/cluster.ts'
import type { MachineSetup } from '../../contract/views.ts'
import type { Machine } from '../../simulation/machine.ts'

const pollMs = 500

export function watchSetup({ simulation, machines }: Cluster): void {
  const { agenda, trace } = simulation
  const watched = new WeakSet<Machine>()
  const watch = (name: string): void => {
    const machine = simulation.machine(name)
    if (!machine || !machines.get(name)?.image || watched.has(machine)) return
    watched.add(machine)
    let reported = ''
    const poll = (): void => {
      if (simulation.machine(name) !== machine) return
      const setup = setupOf(machine)
      const text = JSON.stringify(setup)
      if (text !== reported && (machine.on || reported === '')) {
        reported = text
        trace.state(`${name}/setup`, setup)
      }
      agenda.schedule(agenda.nowMs + pollMs, poll, 0)
    }
    poll()
  }
  for (const name of machines.keys()) watch(name)
  trace.subscribe((record) => {
    if (record.type === 'topology') agenda.soon(() => watch(record.machine), 0)
  })
}

function setupOf({ disk: { fs }, kernel }: Machine): MachineSetup {
  const has = (path: string): boolean => fs.tryStat(path) !== undefined
  const installed = (name: string): boolean => has(`/usr/bin/${name}`) || has(`/usr/local/bin/${name}`)
  const isControlPlane = has('/etc/kubernetes/scheduler.conf') || has('/etc/kubernetes/manifests/kube-apiserver.yaml')
  return {
    kernel: kernel.swaps.length === 0 && kernel.sysctl['net.ipv4.ip_forward'] === '1',
    runtime: installed('containerd') || installed('dockerd'),
    kubelet: installed('kubelet'),
    kubeadm: installed('kubeadm'),
    member: isControlPlane ? 'control-plane' : has('/etc/kubernetes/kubelet.conf') ? 'worker' : '',
    network: fs.tryReaddir('/etc/cni/net.d').some((name) => /\.(conf|conflist|json)$/.test(name)),
  }
}
