import type { ActionText } from '#src/i18n/explain/actions.ts'
import type { ReadonlyMirror } from '#src/state/cluster/cluster-store.ts'
import { installationOf } from '#src/state/cluster/installation.ts'
import type { ComponentView, MachineView } from '#workers/contract/views.ts'
import type { ActionRows } from '../direct-action.ts'
import { commandLine, kubectl } from './command-line.ts'
import { powerAction, setUnit } from './nodes.ts'

const staticPods = ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager']
const units = ['kubelet', 'containerd', 'haproxy', 'etcd']
const daemonSets = ['kube-proxy', 'cloud-controller-manager']
const system = { namespace: 'kube-system' }

export function componentActions(
  component: ComponentView,
  machine: MachineView,
  cluster: ReadonlyMirror,
  text: ActionText,
): ActionRows {
  const { name, alive } = component
  if (!machine.on) return [powerAction(machine, text)]
  if (installationOf(cluster, machine.name, name) !== 'present') return []
  if (name === 'kubectl')
    return [
      { name: 'no-config', label: text.noConfig, isMain: true, line: 'KUBECONFIG=/nonexistent kubectl get nodes' },
    ]
  return [
    ...administer(component, machine, cluster, text),
    alive && {
      name: 'crash',
      label: text.crash,
      isMain: true,
      fault: { type: 'crash', machine: machine.name, program: name },
    },
  ]
}

/** A crashed component is restarted within seconds, so Stop does what an administrator would. */
function administer(
  { name, alive }: ComponentView,
  machine: MachineView,
  cluster: ReadonlyMirror,
  text: ActionText,
): ActionRows {
  const toggle = { name: 'stop', label: alive ? text.stop : text.start, isMain: true }
  const logs = { name: 'logs', label: text.logs, isMain: true, printsResult: true } as const
  const sudo = (...words: string[]): string => commandLine('ssh', machine.name, 'sudo', ...words)
  const pod = cluster.holds
    .get(machine.name)
    ?.map((uid) => cluster.objects.get(uid))
    .find((one) => one?.namespace === system.namespace && one.name.startsWith(`${name}-`))
  const podLogs = pod && { ...logs, line: kubectl(pod, 'logs', pod.name, '--tail=50') }
  if (staticPods.includes(name) && machine.role === 'control-plane') {
    const [from, to] = alive ? ['manifests/', ''] : ['', 'manifests/']
    const line = sudo('mv', `/etc/kubernetes/${from}${name}.yaml`, `/etc/kubernetes/${to}`)
    return [{ ...toggle, line, note: text.staticPodNote }, podLogs]
  }
  if (units.includes(name))
    return [
      { ...toggle, ...setUnit(machine, name, !alive) },
      { ...logs, line: sudo('journalctl', '-u', name, '-n', '50') },
    ]
  if (daemonSets.includes(name)) {
    const patch = JSON.stringify({ spec: { template: { spec: { nodeSelector: { stopped: alive ? 'true' : null } } } } })
    const line = kubectl(system, 'patch', `daemonset/${name}`, '-p', patch)
    const [label, oppositeLabel] = alive ? [text.stopEverywhere, text.start] : [text.start, text.stopEverywhere]
    return [{ ...toggle, label, oppositeLabel, line }, podLogs]
  }
  return [(name === 'registry' || name === 'cloud') && powerAction(machine, text), podLogs]
}
