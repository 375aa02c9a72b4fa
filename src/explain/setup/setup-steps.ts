// The steps of the installation guide for one bare machine, each with a command that performs it on Debian.
import { simulatedVersion } from '#common/recording/kubernetes-version.ts'
import type { MachineView } from '#workers/contract/views.ts'
import type { SetupText } from '../../i18n/explain/setup.ts'
import type { ReadonlyMirror } from '../../state/cluster/cluster-store.ts'

export type SetupStep = {
  readonly key: keyof SetupText['steps']
  readonly isDone: boolean
  /** For the laptop's terminal. Undefined if the step cannot be taken yet, or the machine is not Debian. */
  readonly command: string | undefined
}

const repository = `https://pkgs.k8s.io/core:/stable:/v${simulatedVersion}/deb`
const keyring = '/etc/apt/keyrings/kubernetes.gpg'

const scripts = {
  kernel: [
    'swapoff -a',
    'sed -i /swap/d /etc/fstab',
    'echo br_netfilter > /etc/modules-load.d/k8s.conf',
    'modprobe br_netfilter',
    'echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf',
    'sysctl --system',
  ],
  runtime: [
    'apt-get update',
    'apt-get install -y containerd',
    'mkdir -p /etc/containerd',
    'containerd config default | sed /SystemdCgroup/s/false/true/ > /etc/containerd/config.toml',
    'systemctl restart containerd',
  ],
  packages: [
    'apt-get install -y curl gpg',
    `curl -fsSL ${repository}/Release.key | gpg --dearmor --yes -o ${keyring}`,
    `echo "deb [signed-by=${keyring}] ${repository}/ /" > /etc/apt/sources.list.d/kubernetes.list`,
    'apt-get update',
    'apt-get install -y kubelet kubeadm kubectl',
    'apt-mark hold kubelet kubeadm kubectl',
  ],
} as const

export function setupSteps(machine: MachineView, { machines }: ReadonlyMirror): readonly SetupStep[] {
  const { name, image, role, setup } = machine
  const onMachine = (lines: readonly string[]): string | undefined =>
    image === 'debian' ? `ssh ${name} '${lines.join(' &&\n')}'` : undefined
  const isInstalled = Boolean(setup?.kubelet && setup.kubeadm)
  const prepare: readonly SetupStep[] = [
    { key: 'kernel', isDone: setup?.kernel ?? false, command: onMachine(scripts.kernel) },
    { key: 'runtime', isDone: setup?.runtime ?? false, command: onMachine(scripts.runtime) },
    { key: 'packages', isDone: isInstalled, command: onMachine(scripts.packages) },
  ]
  const first = [...machines.values()].find((one) => one.role === 'control-plane' && (!one.image || one.setup?.member))
  const isMember = Boolean(setup?.member)
  if (first ? first.name !== name : role !== 'control-plane') {
    const command = first && `ssh ${name} "$(ssh ${first.name} kubeadm token create --print-join-command)"`
    return [...prepare, { key: 'join', isDone: isMember, command }]
  }
  const init = `ssh ${name} kubeadm init --pod-network-cidr=10.244.0.0/16 &&\nmkdir -p ~/.kube &&\nssh ${name} cat /etc/kubernetes/admin.conf > ~/.kube/config`
  const flannel = 'kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml'
  return [
    ...prepare,
    { key: 'init', isDone: isMember, command: init },
    { key: 'network', isDone: isMember && Boolean(setup?.network), command: flannel },
  ]
}

/** The first open step, on control plane machines before the others. */
export function nextSetupStep(
  cluster: ReadonlyMirror,
): { readonly machine: string; readonly step: SetupStep } | undefined {
  const rank = ({ role, setup }: MachineView): number => (role === 'worker' ? 2 : Number(!setup?.member))
  const bare = [...cluster.machines.values()].filter(({ image }) => image)
  for (const machine of bare.toSorted((a, b) => rank(a) - rank(b))) {
    const step = setupSteps(machine, cluster).find(({ isDone }) => !isDone)
    if (step) return { machine: machine.name, step }
  }
  return undefined
}
