// tigera-operator: installs Calico as the Installation named `default` says, and reports in TigeraStatus objects.
// Unlike the operator: there is no Typha, CSI driver, API server, Goldmane or Whisker.

import { deepEqual } from '../../apimachinery/deep-equal.ts'
import { notSupported } from '../../apimachinery/not-supported.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import type { Resource } from '../../apimachinery/resource.ts'
import type { DaemonSet } from '../../apis/apps/types.ts'
import { daemonSets } from '../../apis/resources.ts'
import { InformerFactory } from '../../client-go/informer-factory.ts'
import { agent, ignoreExisting } from '../../client-go/network-agent.ts'
import { readYaml } from '../../client-go/read-yaml.ts'
import { reconcileLoop } from '../../client-go/reconcile-loop.ts'
import type { RestClient } from '../../client-go/rest-client.ts'
import { ipv4Range } from '../../lib/ip.ts'
import type { Host } from '../../simulation/host.ts'
import { inRange, ipRange } from '../../simulation/net/ip-range.ts'
import { calicoCrds, calicoRelease, calicoWorkloads, operatorCrds } from '../../well-known/manifests/calico.ts'
import { namespaceManifest } from '../../well-known/manifests/fragments.ts'
import { ipPools, kubeadmPodSubnet, log, logError, poolObject } from './resources.ts'

const namespace = 'calico-system'
const resource = (plural: string): Resource => ({
  group: 'operator.tigera.io',
  version: 'v1',
  plural,
  namespaced: false,
})
const statuses = resource('tigerastatuses')
const notSimulated = ['apiserver', 'goldmane', 'whisker']

type Pool = {
  readonly name?: string
  readonly cidr?: string
  readonly blockSize?: number
  readonly encapsulation?: string
  readonly natOutgoing?: string
}
type Installation = KubeObject & {
  readonly spec?: {
    readonly cni?: { readonly type?: string }
    readonly calicoNetwork?: { readonly ipPools?: readonly Pool[]; readonly linuxDataplane?: string }
  }
}
type Condition = { readonly type: string; readonly status: string; readonly reason: string; readonly message: string }
type TigeraStatus = KubeObject & { readonly status?: { readonly conditions?: readonly Condition[] } }
/** `state` is the one condition that is true, if any. */
type Report = {
  readonly state?: 'Available' | 'Progressing' | 'Degraded'
  readonly reason: string
  readonly message: string
}

async function createAll(host: Host, client: RestClient, manifest: string, owner?: KubeObject): Promise<void> {
  const ownerReferences = owner && [
    { apiVersion: 'operator.tigera.io/v1', kind: 'Installation', name: 'default', uid: owner.metadata.uid ?? '' },
  ]
  for (const text of manifest.split(/^---\n/m)) {
    const object = (await readYaml(host, text)) as KubeObject
    const { apiVersion = '', kind = '', metadata } = object
    const group = apiVersion.includes('/') ? apiVersion.replace(/\/.*/, '') : ''
    const place = {
      group,
      version: 'v1',
      plural: `${kind.toLowerCase()}s`,
      namespaced: metadata.namespace !== undefined,
    }
    await client
      .create(place, metadata.namespace ?? '', { ...object, metadata: { ...metadata, ownerReferences } })
      .catch(ignoreExisting)
  }
}

function problemOf(
  { spec = {} }: Installation,
  pools: readonly Pool[],
  podSubnet: string | undefined,
): string | undefined {
  if ((spec.cni?.type ?? 'Calico') !== 'Calico') return notSupported(`spec.cni.type ${spec.cni?.type}`)
  const dataplane = spec.calicoNetwork?.linuxDataplane ?? 'Iptables'
  if (dataplane !== 'Iptables') return notSupported(`the ${dataplane} dataplane`)
  for (const { cidr = '' } of pools) {
    if (!ipv4Range(cidr)) return `IP pool CIDR (${cidr}) is invalid`
    if (
      podSubnet &&
      (!inRange(cidr.replace(/\/.*/, ''), ipRange(podSubnet)) || ipRange(cidr).prefix < ipRange(podSubnet).prefix)
    )
      return `Could not resolve CalicoNetwork IPPool and kubeadm configuration: IPPool ${cidr} is not within the platform's configured pod network CIDR(s) [${podSubnet}]`
  }
  return undefined
}

async function install(host: Host, client: RestClient, installation: Installation): Promise<string | undefined> {
  const podSubnet = await kubeadmPodSubnet(client)
  const pools = installation.spec?.calicoNetwork?.ipPools ?? [{ cidr: podSubnet ?? '192.168.0.0/16' }]
  const problem = problemOf(installation, pools, podSubnet)
  if (problem) return problem
  for (const {
    name = 'default-ipv4-ippool',
    cidr = '',
    blockSize = 26,
    encapsulation = 'IPIP',
    natOutgoing,
  } of pools) {
    const mode = (kind: string) =>
      encapsulation === kind ? 'Always' : encapsulation === `${kind}CrossSubnet` ? 'CrossSubnet' : 'Never'
    const spec = {
      cidr,
      blockSize,
      ipipMode: mode('IPIP'),
      vxlanMode: mode('VXLAN'),
      natOutgoing: natOutgoing !== 'Disabled',
    }
    await client.create(ipPools, '', poolObject(name, spec)).catch(ignoreExisting)
  }
  const workloads = calicoWorkloads(namespace, calicoRelease, "- { name: NO_DEFAULT_POOLS, value: 'true' }")
  await createAll(host, client, `${namespaceManifest(namespace)}---\n${workloads}`, installation)
  return undefined
}

function progressOf(daemonSet: DaemonSet | undefined): Report {
  const { desiredNumberScheduled: desired = 0, numberAvailable: available = 0 } = daemonSet?.status ?? {}
  if (desired > 0 && available >= desired)
    return { state: 'Available', reason: 'AllObjectsAvailable', message: 'All objects available' }
  const message = `DaemonSet "${namespace}/calico-node" is not available (awaiting ${desired - available} nodes)`
  return { state: 'Progressing', reason: 'ResourceNotReady', message }
}

export const tigeraOperator = agent('operator', logError, async (host, client) => {
  await createAll(host, client, `${operatorCrds}---\n${calicoCrds}`)
  const informers = new InformerFactory(host, client)
  const installations = informers.informer<Installation>(resource('installations'))
  const knownStatuses = informers.informer<TigeraStatus>(statuses)
  const workloads = informers.informer<DaemonSet>(daemonSets, { namespace })
  const extras = notSimulated.map((name) => informers.informer(resource(`${name}s`)))
  informers.start()
  await informers.waitForSync()
  log(host, 'INFO', 'Waiting for the Installation "default"')

  const report = async (name: string, wanted: Report | undefined): Promise<void> => {
    let current = knownStatuses.get(name)
    if (!wanted) return void (current && (await client.delete(statuses, '', name)))
    const { state, reason, message } = wanted
    const conditions = ['Available', 'Progressing', 'Degraded'].map((type) => ({
      type,
      status: type === state ? 'True' : 'False',
      reason,
      message,
    }))
    const shown = current?.status?.conditions?.map(({ type, status, reason, message }) => ({
      type,
      status,
      reason,
      message,
    }))
    if (deepEqual(shown, conditions)) return
    log(host, state === 'Degraded' ? 'ERROR' : 'INFO', `${name}: ${message}`)
    current ??= await client.create<TigeraStatus>(statuses, '', {
      apiVersion: 'operator.tigera.io/v1',
      kind: 'TigeraStatus',
      metadata: { name },
    })
    const lastTransitionTime = host.clock.timestamp()
    await client.updateStatus(statuses, {
      ...current,
      status: { conditions: conditions.map((one) => ({ ...one, lastTransitionTime })) },
    })
  }

  let installed = ''
  let problem: string | undefined
  const onError = ({ message }: Error) => logError(host, message)
  return reconcileLoop(host, { informers: [installations, workloads, ...extras], onError }, async () => {
    const installation = installations.get('default')
    const daemonSet = workloads.get(`${namespace}/calico-node`)
    const revision = `${installation?.metadata.uid} ${installation?.metadata.generation} ${daemonSet?.metadata.uid}`
    if (installation && revision !== installed) problem = await install(host, client, installation)
    installed = revision
    await report(
      'calico',
      installation &&
        (problem ? { state: 'Degraded', reason: 'ResourceValidationError', message: problem } : progressOf(daemonSet)),
    )
    for (const [i, name] of notSimulated.entries())
      await report(
        name,
        extras[i]?.get('default') && {
          reason: 'NotSimulated',
          message: `${notSupported('This component')}; pods and NetworkPolicies do not need it`,
        },
      )
  })
})
