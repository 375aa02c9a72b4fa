// Publishes the controller's addresses in the status of its Ingresses. The leader does this once a minute. Like
// ingress-nginx's internal/ingress/status.
import { deepEqual } from '../../apimachinery/deep-equal.ts'
import type { Node, Pod, Service } from '../../apis/core/types.ts'
import { ingresses } from '../../apis/networking/resources.ts'
import type { Ingress, IngressLoadBalancerIngress } from '../../apis/networking/types.ts'
import { nodes, pods, services } from '../../apis/resources.ts'
import type { Host } from '../../simulation/host.ts'
import { NetworkError } from '../../simulation/network-error.ts'
import { ApiError, type RestClient } from '../rest-client.ts'

export type StatusOptions = {
  /** `--publish-service`: the Service whose addresses are published. With '', those of the controller's nodes are. */
  readonly publishService: string
  readonly publishAddress: string
  readonly reportsInternalIp: boolean
  /** The controller's own pod. */
  readonly pod: Pod
  readonly client: RestClient
  /** The Ingresses of this controller. */
  list(): readonly Ingress[]
}

type Address = IngressLoadBalancerIngress

export const statusIntervalMs = 60_000

/** Logs API and network errors instead of throwing, because the next interval retries. */
export async function publishStatus(host: Host, options: StatusOptions, isLeaving = false): Promise<void> {
  try {
    const others = isLeaving ? await siblings(options) : []
    if (others.length > 1) return
    const addresses = isLeaving ? [] : (await addressesOf(options)).sort(byName)
    for (const ingress of options.list()) await setAddresses(options.client, ingress, addresses)
  } catch (error) {
    if (!(error instanceof ApiError || error instanceof NetworkError)) throw error
    host.stdio.error(`error updating ingress status: ${error.message}\n`)
  }
}

export async function setAddresses(client: RestClient, ingress: Ingress, addresses: readonly Address[]): Promise<void> {
  if (deepEqual([...(ingress.status?.loadBalancer?.ingress ?? [])].sort(byName), [...addresses].sort(byName))) return
  const { namespace = '', name } = ingress.metadata
  const current = await client.get<Ingress & { kind: string; apiVersion: string }>(ingresses, namespace, name)
  const loadBalancer = addresses.length > 0 ? { ingress: addresses } : {}
  await client.updateStatus(ingresses, { ...current, status: { loadBalancer } })
}

async function addressesOf(options: StatusOptions): Promise<Address[]> {
  const { publishAddress, publishService, client, reportsInternalIp } = options
  if (publishAddress !== '') return publishAddress.split(/,\s*/).map(addressOf)
  if (publishService !== '') {
    const [namespace = '', name = ''] = publishService.split('/')
    return serviceAddresses(await client.get<Service>(services, namespace, name))
  }
  const running = (await siblings(options)).filter(isReady)
  const names = [...new Set(running.map(({ spec }) => spec.nodeName ?? ''))]
  const found: Address[] = []
  for (const name of names) {
    const { status } = await client.get<Node>(nodes, '', name)
    const ipOf = (wanted: string) => status?.addresses?.find(({ type }) => type === wanted)?.address
    const address = (reportsInternalIp ? undefined : ipOf('ExternalIP')) ?? ipOf('InternalIP')
    if (address !== undefined) found.push(addressOf(address))
  }
  return found
}

/** The addresses at which a Service is reachable, depending on its type. */
export function serviceAddresses({ spec, status }: Service): Address[] {
  const externalIps = (spec?.externalIPs ?? []).map((ip): Address => ({ ip }))
  if (spec?.type === 'ExternalName') return [{ hostname: spec.externalName }]
  if (spec?.type === 'LoadBalancer') {
    const balanced = (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => (ip ? { ip } : { hostname }))
    return [...balanced, ...externalIps.filter(({ ip }) => !balanced.some((one) => one.ip === ip))]
  }
  return spec?.type === 'NodePort' && externalIps.length > 0 ? externalIps : [{ ip: spec?.clusterIP }]
}

const ownLabels = /^(pod-template-hash|controller-revision-hash|pod-template-generation)$/

/** All pods of the controller, including this one. */
async function siblings({ client, pod }: StatusOptions): Promise<readonly Pod[]> {
  const labels = Object.entries(pod.metadata.labels ?? {}).filter(([name]) => !ownLabels.test(name))
  const labelSelector = labels.map(([name, value]) => `${name}=${value}`).join(',')
  return (await client.list<Pod>(pods, pod.metadata.namespace ?? '', { labelSelector })).items
}

function isReady({ status }: Pod): boolean {
  return (
    status?.phase === 'Running' && !!status.conditions?.some((one) => one.type === 'Ready' && one.status === 'True')
  )
}

function addressOf(text: string): Address {
  return /^[\d.]+$|:/.test(text) ? { ip: text } : { hostname: text }
}

function byName(a: Address, b: Address): number {
  const [left, right] = [`${a.hostname ?? ''} ${a.ip ?? ''}`, `${b.hostname ?? ''} ${b.ip ?? ''}`]
  return left === right ? 0 : left < right ? -1 : 1
}
