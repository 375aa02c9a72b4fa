// The files that `kubeadm init` and `kubeadm join` leave on the disks of machines before anything runs.

import { presetPatch, unrecordedVersion } from '../../common/recording/kubernetes-version.ts'
import { type LocalTool, localClusters } from '../../common/recording/local-clusters.ts'
import { memoize } from '../apimachinery/memoize.ts'
import { certificateSpecs, ensureCertificate } from '../clients/kubeadm/phases/certs.ts'
import { defaultConfig, type KubeadmConfig, type PhaseContext } from '../clients/kubeadm/phases/context.ts'
import { controlPlaneComponents, writeManifest } from '../clients/kubeadm/phases/control-plane.ts'
import { etcdArgs, localEtcdManifest } from '../clients/kubeadm/phases/etcd.ts'
import { ensureKubeconfig, kubeconfigNames } from '../clients/kubeadm/phases/kubeconfig.ts'
import { kubeletConfigFile, kubeletConfigText, writeKubeletCredentials } from '../clients/kubeadm/phases/kubelet.ts'
import type { Topology, TopologyMachine } from '../contract/topology.ts'
import { epochMs } from '../simulation/process-host.ts'
import { presetPki } from './preset-pki.ts'

/** The version of every Kubernetes component on machines that are not bare. */
export function presetRelease({ kubernetesVersion = unrecordedVersion }: Topology): string {
  return `v${kubernetesVersion}.${presetPatch}`
}

const apiServerPort = 6443
export const etcdManifestFile = '/etc/kubernetes/manifests/etcd.yaml'

const pki = defaultConfig.certificatesDir

type PresetContext = PhaseContext & { readonly files: Map<string, string> }
type Files = Readonly<Record<string, string>>

/** File contents by absolute path. Certificates are valid from `nowMs`, a Unix time. */
export function kubeadmFiles(machine: TopologyMachine, topology: Topology, nowMs = epochMs): Files {
  const context = {
    config: kubeadmConfigOf(machine, topology),
    files: new Map(presetPki(nowMs)),
    nowMs,
    print: () => {},
  }
  switch (machine.role) {
    case 'laptop':
      return {
        ...(hasPresetCluster(topology) && laptopFiles(context, toolOf(topology))),
        '/etc/hosts': hostsFile(topology),
      }
    case 'control-plane':
      return controlPlaneFiles(context, machine, topology)
    case 'worker':
      context.files.set(kubeletConfigFile, kubeletConfigText(context.config))
      writeKubeletCredentials(context, apiServerAddress(topology))
      return filesOf(context, (path) => !path.startsWith(pki) || path === `${pki}/ca.crt`)
    case 'load-balancer':
      return { [loadBalancerConfigFile]: loadBalancerConfig(topology) }
    case 'etcd':
      issueCertificates(context, (file) => file.startsWith('etcd/'))
      return filesOf(context, (path) => path.startsWith(`${pki}/etcd/`))
    case 'cloud':
      return { '/etc/cloud/instances.json': JSON.stringify(topology.machines.filter(isNode)) }
    case 'registry':
    case 'visitors':
      return {}
  }
}

export function isNode({ role }: TopologyMachine): boolean {
  return role === 'control-plane' || role === 'worker'
}

export function toolOf({ machines }: Topology): LocalTool | undefined {
  return machines.find(({ tool }) => tool)?.tool
}

function hasPresetCluster({ machines }: Topology): boolean {
  return machines.some(({ role, image }) => role === 'control-plane' && !image)
}

/** Whether the nodes are cloud instances; their components are configured accordingly. */
export const isInCloud = memoize(({ machines }: Topology) => machines.some(({ role }) => role === 'cloud'))

/** Lets the laptop resolve machine names. */
function hostsFile({ machines }: Topology): string {
  return machines.map(({ name, address }) => `${address} ${name}\n`).join('')
}

/** The API server address for clients: the load balancer, if there is one. `192.168.1.10:6443`. */
export const apiServerAddress = memoize(({ machines }: Topology): string => {
  const implementation =
    machines.find(({ role }) => role === 'load-balancer') ?? machines.find(({ role }) => role === 'control-plane')
  if (!implementation) throw new Error('the topology has no control-plane machine')
  return localServer(implementation)
})

/** Components on a control plane machine use the local API server. */
function localServer({ address }: TopologyMachine): string {
  return `${address}:${apiServerPort}`
}

const loadBalancerConfigFile = '/etc/haproxy/haproxy.cfg'

/** Follows kubeadm's high availability guide. */
function loadBalancerConfig({ machines }: Topology): string {
  const servers = machines
    .filter(({ role }) => role === 'control-plane')
    .map((machine) => `    server ${machine.name} ${localServer(machine)} check verify none\n`)
  return `frontend apiserver
    bind *:${apiServerPort}
    mode tcp
    option tcplog
    default_backend apiserverbackend

backend apiserverbackend
    option httpchk
    http-check connect ssl
    http-check send meth GET uri /healthz
    http-check expect status 200
    mode tcp
    balance roundrobin
${servers.join('')}`
}

/** The machines that run etcd: dedicated ones if any, otherwise the control plane. */
export function etcdMachines({ machines }: Topology): readonly TopologyMachine[] {
  const own = machines.filter(({ role }) => role === 'etcd')
  return own.length > 0 ? own : machines.filter(({ role }) => role === 'control-plane')
}

/** Each node gets 256 addresses; a cluster with more than 256 nodes gets a wider range. */
function podCidrOf({ machines }: Topology): string {
  return machines.length > 250 ? '10.128.0.0/9' : '10.244.0.0/16'
}

const externalEtcdUrls = memoize(({ machines }: Topology) =>
  machines.filter(({ role }) => role === 'etcd').map(({ address }) => `https://${address}:2379`),
)

export function kubeadmConfigOf({ name, address }: TopologyMachine, topology: Topology): KubeadmConfig {
  return {
    ...defaultConfig,
    nodeName: name,
    advertiseAddress: address,
    controlPlaneEndpoint: apiServerAddress(topology),
    kubernetesVersion: presetRelease(topology),
    ...(topology.machines.some(({ tool }) => tool === 'kind') && { serviceSubnet: '10.96.0.0/16' }),
    podSubnet: podCidrOf(topology),
    externalEtcd: externalEtcdUrls(topology),
    isCloudExternal: isInCloud(topology),
  }
}

function controlPlaneFiles(context: PresetContext, machine: TopologyMachine, topology: Topology): Files {
  const hasEtcd = context.config.externalEtcd.length === 0
  issueCertificates(context, (file) => hasEtcd || !file.startsWith('etcd/'))
  context.files.set(kubeletConfigFile, kubeletConfigText(context.config))
  writeKubeletCredentials(context, localServer(machine))
  for (const name of kubeconfigNames) ensureKubeconfig(context, name)
  context.files.set('/root/.kube/config', context.files.get('/etc/kubernetes/admin.conf') ?? '')
  if (hasEtcd) context.files.set(etcdManifestFile, etcdManifest(machine, topology))
  for (const component of controlPlaneComponents) writeManifest(context, component)
  return filesOf(context, (path) => hasEtcd || path !== `${pki}/etcd/ca.key`)
}

/** Credentials for kubectl and etcdctl. */
function laptopFiles(context: PresetContext, tool: LocalTool | undefined): Files {
  ensureKubeconfig(context, 'admin')
  issueCertificates(context, (file) => file === 'etcd/healthcheck-client')
  const admin = context.files.get('/etc/kubernetes/admin.conf') ?? ''
  const files: Record<string, string> = {
    // These tools give the cluster, the user and the context one name.
    '/home/user/.kube/config': tool ? admin.replace(/ kubernetes.*/g, ` ${localClusters[tool].context(tool)}`) : admin,
  }
  for (const name of ['ca.crt', 'healthcheck-client.crt', 'healthcheck-client.key'])
    files[`/home/user/etcd-pki/${name}`] = context.files.get(`${pki}/etcd/${name}`) ?? ''
  return files
}

function issueCertificates(context: PhaseContext, isWanted: (file: string) => boolean): void {
  for (const spec of certificateSpecs) if (isWanted(spec.file)) ensureCertificate(context, spec)
}

function filesOf({ files }: PresetContext, isWanted: (path: string) => boolean): Files {
  return Object.fromEntries([...files].filter(([path]) => isWanted(path)))
}

/** `joins`: the member is added to a running cluster. */
export function etcdFlags(machine: TopologyMachine, topology: Topology, joins = false): readonly string[] {
  return etcdArgs(kubeadmConfigOf(machine, topology), { members: etcdMachines(topology), isExisting: joins })
}

export function etcdManifest(machine: TopologyMachine, topology: Topology, joins = false): string {
  // minikube and kind can create their control plane again under another name.
  const members = machine.tool ? [machine] : etcdMachines(topology)
  return localEtcdManifest(kubeadmConfigOf(machine, topology), { members, isExisting: joins })
}
