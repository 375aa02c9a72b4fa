// Where the clients connect, and the rules that each node has for them.

import type { Service } from '../../apis/core/types.ts'
import type { RuleSource } from '../../apis/discovery/rule-report.ts'
import { serviceRules } from '../../apis/discovery/service-rules.ts'
import type { EntryView, NodeRules } from '../../contract/views.ts'
import type { EntryReport } from '../traffic/entry-report.ts'
import type { ViewState } from './view-state.ts'

/** More ships are too small to show their rules. */
const maxNodes = 24

export function viewEntry(state: ViewState): EntryView | null {
  const { entry, endpoints, components, machines } = state
  if (!entry) return null
  const { address, isFailing, failingPods, clientNode, backends, target, assumedCosts } = entry
  const [key, service] = serviceAt(state, entry) ?? []
  if (!key || !service) return { target, service: '', nodePort: 0, pods: [], isFailing, rules: {} }
  const ready = endpoints.of(service).pods
  const port = Number(address.split(':')[1])
  const rules: Record<string, NodeRules> = {}
  for (const [machine, sources] of state.rules.size > maxNodes || service.spec.clusterIP === 'None'
    ? []
    : state.rules) {
    if (clientNode && machine !== clientNode) continue
    const source = sources.get(key)
    const isCutOff = !components.get(`${machine}/kube-proxy`)?.alive || machines.get(machine)?.partition !== 'none'
    rules[machine] = {
      pods: source ? targetsOf(source, port, clientNode ? 'internal' : 'external') : [],
      isStale: isCutOff && readyPodsOf(source).sort().join() !== ready.toSorted().join(),
    }
  }
  const known = Object.values(rules)
  return {
    target,
    service: service.metadata.name,
    nodePort: service.spec.ports?.some(({ nodePort }) => nodePort === port) ? port : 0,
    pods: known.length > 0 ? [...new Set(known.flatMap(({ pods }) => pods))] : ready,
    isFailing,
    ...(failingPods.length > 0 && { failingPods }),
    ...(backends && { proxy: { name: proxyName(target), backends } }),
    rules: clientNode ? {} : rules,
    ...(assumedCosts && { assumedCosts }),
  }
}

/** `ingress/default/shop` becomes `Ingress shop`. */
function proxyName(target: string): string {
  const kind = target.startsWith('gateway/') ? 'Gateway' : 'Ingress'
  return /^(ingress|gateway)\//.test(target) ? `${kind} ${target.replace(/.*\//, '')}` : ''
}

/** For an Ingress or a Gateway, this is its proxy's Service. */
function serviceAt({ services, objects }: ViewState, { target, address }: EntryReport): [string, Service] | undefined {
  const [ip, port] = address.split(':')
  for (const [key, uid] of services) {
    const service = objects.get(uid)?.object as Service | undefined
    if (!service) continue
    const { spec, status } = service
    const isMeant = target.startsWith('service/')
      ? target === `service/${key}`
      : spec.clusterIP === ip ||
        spec.ports?.some(({ nodePort }) => nodePort === Number(port)) ||
        status?.loadBalancer?.ingress?.some((one) => one.ip === ip)
    if (isMeant) return [key, service]
  }
  return undefined
}

function targetsOf({ service, slices, node }: RuleSource, port: number, side: 'internal' | 'external'): string[] {
  const rule = serviceRules(service, slices, node).find((one) => one.nodePort === port || one.port === port)
  const ips = new Set(rule?.targets()[side].map((target) => target.split(':')[0]))
  const all = slices.flatMap(({ endpoints }) => endpoints ?? [])
  return [...new Set(all.flatMap(({ addresses, targetRef }) => (ips.has(addresses[0]) && targetRef?.uid) || []))]
}

function readyPodsOf(source: RuleSource | undefined): string[] {
  const all = source?.slices.flatMap(({ endpoints }) => endpoints ?? []) ?? []
  return [...new Set(all.flatMap(({ conditions, targetRef }) => (conditions?.ready !== false && targetRef?.uid) || []))]
}
