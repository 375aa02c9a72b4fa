// Which Services a workload is assumed to call: those that its settings name, as corrected by the user's annotation. The map draws
// these as arrows, and a stand-in calls them, so that an arrow and a call are one fact.
import { isTypo, stemOf } from '../lib/similar-names.ts'
import type { AssumedCall } from '../protocols/http.ts'
import { addressVariable, type NamedHost, serviceKeysOf } from './named-hosts.ts'
import { storePorts } from './temporary-data.ts'

/** Lists Services to add, and with a leading minus to remove: `cache, db.billing:5432, -audit`. */
export const callsAnnotation = 'wheelhouse/calls'

type Labels = Readonly<Record<string, string>>
type Annotated = {
  readonly namespace?: string | undefined
  readonly labels?: Labels | undefined
  readonly annotations?: Labels | undefined
}
type Service = {
  readonly metadata: Annotated & { readonly name: string }
  readonly spec: {
    readonly type?: string | undefined
    readonly clusterIP?: string | undefined
    readonly selector?: Labels | undefined
    readonly ports?:
      | readonly {
          readonly port: number
          readonly targetPort?: number | string | undefined
          readonly protocol?: string | undefined
        }[]
      | undefined
  }
}

export type Corrections = { readonly added: readonly NamedHost[]; readonly removed: readonly NamedHost[] }

const clusterServices = ['default/kubernetes', 'kube-system/kube-dns']
/** With those of ZooKeeper, NATS, Kafka, Elasticsearch and memcached. */
const backingPorts = [...storePorts, 2181, 4222, 9092, 9200, 11_211]
const entryName = /(^|-)(gateway|front-?end|proxy|bff|web|ui)(-|$)/
/** Two workloads that name each other may well call each other. */
const minSharedPeers = 3

export function readCalls(annotations: Labels = {}): Corrections {
  const words = annotations[callsAnnotation]?.match(/[^\s,"'[\]]+/g) ?? []
  const hostOf = (word: string): NamedHost[] => {
    const [, host, port] = /^-?(?:\w+:\/\/(?:[^/@]*@)?)?([^:/]+)(?::(\d+))?/.exec(word) ?? []
    return host ? [{ host, source: callsAnnotation, ...(port && { port: Number(port) }) }] : []
  }
  return {
    added: words.filter((word) => !word.startsWith('-')).flatMap(hostOf),
    removed: words.filter((word) => word.startsWith('-')).flatMap(hostOf),
  }
}

/** What the annotations of a pod and of its Services say. Changing a Service's restarts no pod. */
export function correctionsOf(pod: Annotated, services: readonly Service[]): Corrections {
  const all = [pod, ...services.filter((one) => selects(one, pod)).map(({ metadata }) => metadata)]
  const read = all.map(({ annotations }) => readCalls(annotations))
  return { added: read.flatMap(({ added }) => added), removed: read.flatMap(({ removed }) => removed) }
}

/**
 * One call for each Service with a selector, other than the pod's own. `earlier` are the container's calls so far: one stays when its
 * Service is deleted, since the deletion would otherwise repair the application.
 */
export function assumedCalls(
  hosts: readonly NamedHost[],
  pod: Annotated,
  services: readonly Service[],
  earlier: readonly AssumedCall[] = [],
): AssumedCall[] {
  const { namespace = '' } = pod
  const byKey = new Map(services.map((one) => [`${one.metadata.namespace}/${one.metadata.name}`, one]))
  const { added, removed } = correctionsOf(pod, services)
  const keysOf = (named: readonly NamedHost[]): string[] => named.flatMap(({ host }) => serviceKeysOf(host, namespace))
  const [addedKeys, removedKeys] = [keysOf(added), keysOf(removed)]
  const wanted = [...hosts.filter(({ isIncidental }) => !isIncidental), ...added]
  const namedKeys = keysOf(wanted)
  const shared = sharedPeers(wanted, pod, byKey)
  const isTarget = (service: Service): boolean => hasSelector(service) && !selects(service, pod)
  const unnamed = (): Service[] =>
    [...byKey].flatMap(([key, one]) => (isTarget(one) && !namedKeys.includes(key) ? one : []))
  const current = wanted.flatMap((named): AssumedCall | [] => {
    if (shared.includes(named)) return []
    const { host, source } = named
    const key = serviceKeysOf(host, namespace).find((one) => byKey.has(one)) ?? ''
    const service = byKey.get(key)
    if (service) return (isTarget(service) && !clusterServices.includes(key) && callTo(key, service, named)) || []
    const missing = missingServiceOf(host, namespace, services)
    const meant = missing && unnamed().find((one) => isMeant(one, missing, named))
    const port = named.port ?? meant?.spec.ports?.[0]?.port
    return missing && meant && port ? { service: `${missing.namespace}/${missing.name}`, host, port, source } : []
  })
  const kept = earlier.filter(
    ({ service, source }) => !byKey.has(service) && (source !== callsAnnotation || addedKeys.includes(service)),
  )
  const calls = new Map<string, AssumedCall>()
  for (const { isConfirmed: _, ...call } of [...current, ...kept])
    if (!calls.has(call.service) && !removedKeys.includes(call.service))
      calls.set(call.service, { ...call, ...(addedKeys.includes(call.service) && { isConfirmed: true }) })
  return [...calls.values()]
}

type ServiceName = { readonly namespace: string; readonly name: string }

/** Undefined if the host may be outside the cluster, as `redis.io` is. */
function missingServiceOf(host: string, own: string, services: readonly Service[]): ServiceName | undefined {
  const [, name, namespace = own, suffix] = /^([^.]+)(?:\.([^.]+)(\.svc(?:\.cluster\.local)?)?)?$/.exec(host) ?? []
  const isInCluster = suffix || namespace === own || services.some(({ metadata }) => metadata.namespace === namespace)
  return name && isInCluster ? { namespace, name } : undefined
}

/** A name that no Service has is called only if it is a mistake for one that exists. Any other may be optional. */
function isMeant({ metadata, spec }: Service, { namespace, name }: ServiceName, { port, source }: NamedHost): boolean {
  const isAddress = addressVariable.test(source)
  if (metadata.namespace !== namespace) return isAddress && metadata.name === name
  // Without a port or a variable that says so, a word may be no address at all.
  if (!isAddress) return port !== undefined && isTypo(name, metadata.name)
  const isSameStore =
    (name.includes(metadata.name) || metadata.name.includes(name)) &&
    (spec.ports ?? []).some((one) => backingPorts.includes(one.port) && one.port === (port ?? one.port))
  return isTypo(name, metadata.name) || stemOf(name) === stemOf(metadata.name) || isSameStore
}

/**
 * Inherited variables that name the pod's own Service among others list the whole application, and say nothing about who calls whom.
 * Taken as calls, they would join every workload to every other. Databases and queues are still called, and an entry calls them all.
 */
function sharedPeers(hosts: readonly NamedHost[], pod: Annotated, byKey: ReadonlyMap<string, Service>): NamedHost[] {
  const peers = hosts.flatMap((named) => {
    const [service] = serviceKeysOf(named.host, pod.namespace ?? '').flatMap((key) => byKey.get(key) ?? [])
    const isBacking = service?.spec.ports?.some(({ port }) => backingPorts.includes(port))
    return named.isInherited && service && !isBacking ? [{ named, service }] : []
  })
  const listed = [...new Set(peers.map(({ service }) => service))]
  const own = listed.filter((one) => selects(one, pod))
  const isEntry = own.some(({ metadata, spec }) => spec.type === 'LoadBalancer' || entryName.test(metadata.name))
  return own.length > 0 && !isEntry && listed.length >= minSharedPeers ? peers.map(({ named }) => named) : []
}

/** Undefined if the Service has no port for it. Without a port in the setting, the program is assumed to know the right one. */
function callTo(key: string, { metadata, spec }: Service, { host, port, source }: NamedHost): AssumedCall | undefined {
  const own = spec.ports?.filter(({ protocol = 'TCP' }) => protocol === 'TCP') ?? []
  const [first] = own
  if (!first || (spec.ports?.some((one) => one.port === port) && own.every((one) => one.port !== port)))
    return undefined
  // A headless Service translates no port.
  const usual = spec.clusterIP === 'None' && typeof first.targetPort === 'number' ? first.targetPort : first.port
  // Any member of a StatefulSet stands for the others, which need not exist yet.
  const isMember = !`${host}.`.startsWith(`${metadata.name}.`)
  return { service: key, host: isMember ? host.slice(host.indexOf('.') + 1) : host, port: port ?? usual, source }
}

function hasSelector({ spec: { type, selector = {} } }: Service): boolean {
  return type !== 'ExternalName' && Object.keys(selector).length > 0
}

export function selects(service: Service, { namespace, labels = {} }: Annotated): boolean {
  // The map asks this of every pair of a Service and a workload, so a mismatch allocates nothing.
  const { selector } = service.spec
  for (const key in selector) if (labels[key] !== selector[key]) return false
  return service.metadata.namespace === namespace && hasSelector(service)
}
