// The cluster used for the recordings: node-1..3 with fake containers, a control plane on a separate machine that is not a node,
// and a laptop with kubectl. No CoreDNS, kube-proxy, storage class or metrics. Recordings with real containers used a single node
// instead, real-1, which also ran the control plane.

import '../../workers/apis/core/pod/install-spec-checks.ts'
import { presetPki } from '../../workers/cluster/preset-pki.ts'
import { oldEtcdDirectory } from '../../workers/cluster/program-catalog.ts'
import { rootCertificate } from '../../workers/cluster/root-certificate.ts'
import { addStandaloneMachine } from '../../workers/cluster/standalone-machine.ts'
import { etcd } from '../../workers/control-plane/etcd/main.ts'
import { kubeApiserver } from '../../workers/control-plane/kube-apiserver/main.ts'
import { kubeControllerManager } from '../../workers/control-plane/kube-controller-manager/main.ts'
import { kubeScheduler } from '../../workers/control-plane/kube-scheduler/main.ts'
import { toPem } from '../../workers/lib/x509/der.ts'
import { makePrivateKey } from '../../workers/lib/x509/make-request.ts'
import { installService } from '../../workers/os/systemd/install-service.ts'
import type { KubeApi } from '../../workers/protocols/kube-api.ts'
import type { Program } from '../../workers/simulation/host.ts'
import type { Machine, MachineSpec } from '../../workers/simulation/machine.ts'
import { Simulation } from '../../workers/simulation/simulation.ts'
import { settle } from '../settle.ts'
import { fakeRuntime } from './fake-runtime.ts'
import { hollowKubelet } from './hollow-kubelet.ts'
import { addRealNode } from './real-node.ts'

const GiB = 1024 ** 3
export const apiServer = '192.0.2.10:16443'
/** `CN=kubernetes`, padded to the recorded length because `describe` prints it. */
const certificate = rootCertificate.replace('\n', '\n'.repeat(1116 - rootCertificate.length))
/** The recordings began about a minute after the cluster did. */
const bootMs = 60_000
const traceCapacity = 1000
const caFile = '/etc/kubernetes/pki/ca.crt'
const caKey = '/etc/kubernetes/pki/ca.key'
const serviceAccountKey = '/etc/kubernetes/pki/sa.key'
const nodeNames = ['node-1', 'node-2', 'node-3']

export const admin = { 'x-client-cert': 'kubernetes-admin;O=system:masters', 'x-client-uid': 'uadmin' }
/** The users in the recordings, keyed by their token in the replay. */
export const users: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  alice: { 'x-client-cert': 'alice;O=dev' },
  bob: { 'x-client-cert': 'bob' },
}

export class RecordedCluster {
  readonly simulation: Simulation
  readonly laptop: Machine

  /** `clients` are the laptop's programs; `images` are already on the nodes from earlier sessions. */
  constructor(
    clients: ReadonlyMap<string, Program> = new Map(),
    images: readonly string[] = [],
    nodes: 'hollow' | 'real' = 'hollow',
  ) {
    this.simulation = new Simulation({ seed: 1, settle, traceCapacity })
    this.laptop = addStandaloneMachine(this.simulation, clients, 'laptop', '192.0.2.2')
    this.laptop.disk.fs.removeAll(`/home/user/${oldEtcdDirectory}`)
    if (nodes === 'real') {
      const machine = addRealNode(this.simulation, specOf('real-1', '192.0.2.10'))
      installKubeletKubeconfig(machine)
      this.#installControlPlane(machine)
      return
    }
    this.#installControlPlane(this.simulation.addMachine(specOf('vm', '192.0.2.10'), controlPlanePrograms))
    for (const [index, name] of nodeNames.entries()) this.#node(name, `192.0.2.${11 + index}`, images)
  }

  /** Powers on all machines and waits until the cluster reaches the recorded cluster's age. */
  async boot(): Promise<void> {
    for (const machine of this.simulation.machines) machine.powerOn()
    this.laptop.start('proxy', loggingProxy)
    await this.simulation.run(bootMs)
  }

  /** Makes the kubelets as slow as the recorded ones, which took 10 to 85 ms to report on a pod that had changed. */
  delayKubelets(): void {
    for (const name of nodeNames) this.simulation.isolate(name, 'both', { cut: false, loss: 0, extraMs: 25 })
  }

  /** Sends a signal, such as STOP, to the kubelet of a node. */
  signalKubelet(node: string, signal: string): void {
    const machine = this.simulation.machine(node)
    const kubelet = [...(machine?.processes ?? [])].find(({ name }) => name === 'kubelet')
    if (!kubelet) throw new Error(`no kubelet runs on ${node}`)
    kubelet.signal(signal)
  }

  #installControlPlane(machine: Machine): void {
    machine.disk.install(caFile, certificate)
    machine.disk.install(caKey, presetPki().get(caKey))
    machine.disk.install(serviceAccountKey, toPem(makePrivateKey(2048, 'sa'), 'PRIVATE KEY'))
    for (const program of ['scheduler', 'controller-manager'])
      machine.disk.install(`/etc/kubernetes/${program}.conf`, componentConfig(`system:kube-${program}`))
    for (const [name, args] of Object.entries(controlPlaneArgs))
      installService(machine, { name, executable: name, args, restartMs: 5000 })
  }

  #node(name: string, address: string, images: readonly string[]): void {
    const programs = new Map<string, Program>([
      ['containerd', fakeRuntime(images)],
      ['kubelet', hollowKubelet],
    ])
    const machine = this.simulation.addMachine(specOf(name, address), programs)
    installKubeletKubeconfig(machine)
    machine.disk.install('/var/lib/kubelet/config.yaml', 'syncFrequency: 10s')
    installService(machine, { name: 'containerd', executable: 'containerd', args: [], restartMs: 5000 })
    const args = [`--hostname-override=${name}`, `--node-ip=${address}`, '--kubeconfig=/etc/kubernetes/kubelet.conf']
    installService(machine, { name: 'kubelet', executable: 'kubelet', args, restartMs: 5000 })
  }
}

function specOf(name: string, address: string): MachineSpec {
  return { name, address, cpuMillis: 4000, memoryBytes: 8 * GiB, diskBytes: 2 ** 30 }
}

function installKubeletKubeconfig({ disk, name }: Machine): void {
  disk.install('/etc/kubernetes/kubelet.conf', componentConfig(`system:node:${name};O=system:nodes`))
}

const controlPlanePrograms = new Map<string, Program>([
  ['etcd', etcd],
  ['kube-apiserver', kubeApiserver],
  ['kube-controller-manager', kubeControllerManager],
  ['kube-scheduler', kubeScheduler],
])

const controlPlaneArgs: Readonly<Record<string, readonly string[]>> = {
  etcd: ['--name=vm', '--data-dir=/var/lib/etcd'],
  'kube-apiserver': [
    '--advertise-address=192.0.2.10',
    '--allow-privileged=true',
    '--authorization-mode=Node,RBAC',
    '--enable-admission-plugins=NodeRestriction',
    '--etcd-servers=http://127.0.0.1:2379',
    '--kubelet-preferred-address-types=InternalIP',
    '--secure-port=16443',
    '--service-account-issuer=https://kubernetes.default.svc.cluster.local',
    `--service-account-key-file=${serviceAccountKey}`,
    `--service-account-signing-key-file=${serviceAccountKey}`,
    '--service-cluster-ip-range=10.96.0.0/16',
  ],
  'kube-controller-manager': [
    '--allocate-node-cidrs=true',
    '--cluster-cidr=10.244.0.0/16',
    `--cluster-signing-cert-file=${caFile}`,
    `--cluster-signing-key-file=${caKey}`,
    '--kubeconfig=/etc/kubernetes/controller-manager.conf',
    '--leader-elect=true',
    `--root-ca-file=${caFile}`,
    '--service-cluster-ip-range=10.96.0.0/16',
    '--use-service-account-credentials=true',
  ],
  'kube-scheduler': ['--kubeconfig=/etc/kubernetes/scheduler.conf', '--leader-elect=true'],
}

function componentConfig(subject: string): string {
  return JSON.stringify({
    clusters: [{ name: 'c', cluster: { server: `https://${apiServer}`, 'insecure-skip-tls-verify': true } }],
    contexts: [{ name: 'c', context: { cluster: 'c', user: 'u' } }],
    'current-context': 'c',
    users: [{ name: 'u', user: { 'client-certificate-data': Buffer.from(subject).toString('base64') } }],
  })
}

/** The kubeconfig of the recordings, for a namespace. */
export function recordedKubeconfig(namespace: string, folder: string): string {
  const context = (name: string, cluster: string, user: string) =>
    `- context:\n    cluster: ${cluster}\n    namespace: ${namespace}\n    user: ${user}\n  name: ${name}\n`
  return `apiVersion: v1
clusters:
- cluster:
    server: http://127.0.0.1:18090
  name: sim
- cluster:
    certificate-authority: ${folder}/pki/ca.crt
    server: https://127.0.0.1:16443
  name: tls
contexts:
${context('alice', 'tls', 'alice')}${context('bob', 'tls', 'bob')}${context('kubernetes-admin@sim', 'sim', 'kubernetes-admin')}current-context: kubernetes-admin@sim
kind: Config
users:
- name: alice
  user:
    token: alice
- name: bob
  user:
    token: bob
- name: kubernetes-admin
  user: {}
`
}

/** The recorded kubectl connected through a local proxy that supplied the caller's identity. */
const loggingProxy: Program = async (host) => {
  for (const port of [18090, 16443])
    host.network.listen<KubeApi>('kube-api', port, (exchange) => {
      const request = { ...exchange.request, handshake: undefined, headers: { ...exchange.request.headers } }
      const token = /^Bearer (\w+)$/.exec(request.headers['authorization'] ?? '')?.[1] ?? ''
      const user = Object.hasOwn(users, token) ? users[token] : undefined
      if (user) delete (request.headers as Record<string, string>)['authorization']
      const isAdmin = port === 18090 && request.headers['authorization'] === undefined
      Object.assign(request.headers, user ?? (isAdmin ? admin : {}))
      const stream = host.network.open<KubeApi>('kube-api', apiServer, request, {
        onResponse: (response) => exchange.respond(response),
        onEvent: (event) => exchange.push(event),
        onEnd: () => exchange.end(),
      })
      exchange.onUpload((upload) => stream.upload(upload))
      exchange.onClose(() => stream.close())
    })
  await host.signal().wait()
}
