// For each subject: a way to take it away (or bring it back), and a command that shows it at work.

import type { Fault } from '../../workers/contract/fault.ts'
import type { ComponentView, MachineView, ObjectView } from '../../workers/contract/views.ts'
import type { explanation } from '../i18n/en/explanation.ts'
import type { Subject } from './subject.ts'

export type Experiment = {
  readonly label: keyof (typeof explanation)['experiments']
  readonly name: string
  /** A command for the terminal, or a fault. */
  readonly action: string | Fault
  readonly isStaticPod?: boolean
}

const staticPods = new Set(['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'])

export function experimentOf(subject: Subject): Experiment | undefined {
  if (subject.type === 'object')
    return {
      label: 'delete',
      name: subject.object.kind,
      action: `kubectl delete ${reference(subject.object)} --wait=false`,
    }
  if (subject.type === 'node' || !subject.machine.on) return togglePower(subject.machine)
  return toggleComponent(subject.component, subject.machine)
}

function togglePower({ name, on }: MachineView): Experiment {
  return { label: on ? 'powerOff' : 'restore', name, action: { type: 'power', machine: name, on: !on } }
}

/** A crashed component is restarted within seconds, so these stop it the way an administrator would. */
function toggleComponent({ name, alive }: ComponentView, machine: MachineView): Experiment | undefined {
  const label = alive ? 'stop' : 'restore'
  if (staticPods.has(name) && machine.role === 'control-plane') {
    const [from, to] = alive ? ['manifests/', ''] : ['', 'manifests/']
    const action = `ssh ${machine.name} sudo mv /etc/kubernetes/${from}${name}.yaml /etc/kubernetes/${to}`
    return { label, name, action, isStaticPod: true }
  }
  switch (name) {
    case 'kubelet':
    case 'containerd':
    case 'haproxy':
    case 'etcd':
      return { label, name, action: { type: 'unit', machine: machine.name, unit: name, running: !alive } }
    case 'kube-proxy':
    case 'cloud-controller-manager': {
      const patch = JSON.stringify({
        spec: { template: { spec: { nodeSelector: { stopped: alive ? 'true' : null } } } },
      })
      const action = `kubectl patch daemonset ${name} -n kube-system -p '${patch}'`
      return { label: alive ? 'stopEverywhere' : 'restore', name, action }
    }
    case 'registry':
    case 'cloud':
      return togglePower(machine)
    case 'kubectl':
      return { label: 'noConfig', name, action: 'KUBECONFIG=/nonexistent kubectl get nodes' }
    default:
      return undefined
  }
}

export function commandOf(subject: Subject): string {
  if (subject.type === 'object') return `kubectl describe ${reference(subject.object)}`
  const { name: machine, role } = subject.machine
  if (subject.type === 'node') return `kubectl describe node ${machine}`
  const pki = '/etc/kubernetes/pki/etcd'
  const onEtcd = role === 'etcd' ? `ssh ${machine} sudo` : `kubectl exec -n kube-system etcd-${machine} --`
  const commands: Readonly<Record<string, string>> = {
    'kube-apiserver': "kubectl get --raw '/readyz?verbose'",
    etcd: `${onEtcd} etcdctl get /registry/pods --prefix --keys-only --cacert ${pki}/ca.crt --cert ${pki}/server.crt --key ${pki}/server.key`,
    'kube-scheduler': 'kubectl get events -A --field-selector reason=Scheduled',
    'kube-controller-manager': 'kubectl get deployments,replicasets -A',
    kubelet: `ssh ${machine} systemctl status kubelet`,
    containerd: `ssh ${machine} sudo crictl ps`,
    'kube-proxy': 'kubectl get endpointslices -A',
    kubectl: 'kubectl get nodes -o wide',
    kubeadm: `ssh ${machine} kubeadm version`,
    haproxy: 'kubectl cluster-info',
    registry: 'kubectl get events -A --field-selector reason=Pulled',
  }
  return commands[subject.component.name] ?? 'kubectl get services -A'
}

/** RBAC names may contain shell syntax or start with a dash. */
function reference({ plural, name, namespace }: ObjectView): string {
  const word = `${plural}/${name}`
  const quoted = /^[\w./:-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`
  return namespace === '' ? quoted : `${quoted} -n ${namespace}`
}
