// `sessionAffinity: ClientIP`: the kernel notes for each endpoint which clients it has had lately, and leads them there
// again. Like the lists of iptables' `recent` module, one for each KUBE-SEP chain.
import type { Host, ServiceRules } from '../../simulation/host.ts'
import type { ServicePortRule } from './rules.ts'

/** When each client was last seen, the longest ago first. */
type Recent = Map<string, number>

/** Like xt_recent's ip_list_tot. */
const mostClients = 100

/** The lists belong to the kernel's rules: they outlast kube-proxy, but neither the machine's power nor their endpoint. */
const listsOf = new WeakMap<ServiceRules, ReadonlyMap<string, Recent>>()

/** Installs the table; `rules` are those of it that have an affinity. */
export function installWithAffinity(
  { kernel, clock }: Host,
  table: ServiceRules,
  rules: Iterable<ServicePortRule>,
): void {
  const before = listsOf.get(kernel.machine.serviceRules)
  const lists = new Map<string, Recent>()
  const ruleOf = new Map<readonly string[], ServicePortRule>()
  for (const rule of rules) {
    const { internal, external } = rule.targets()
    ruleOf.set(internal, rule).set(external, rule)
    for (const endpoint of [...internal, ...external]) {
      const name = listName(rule, endpoint)
      lists.set(name, before?.get(name) ?? new Map())
    }
  }
  const choose: NonNullable<ServiceRules['choose']> = (behind, client, random) => {
    const rule = ruleOf.get(behind)
    if (!rule?.affinitySeconds) return random.pick(behind)
    const sinceMs = clock.nowMs() - rule.affinitySeconds * 1000
    const recentOf = (endpoint: string) => lists.get(listName(rule, endpoint)) as Recent
    const chosen =
      behind.find((endpoint) => (recentOf(endpoint).get(client) ?? sinceMs) > sinceMs) ?? random.pick(behind)
    note(recentOf(chosen), client, clock.nowMs())
    return chosen
  }
  listsOf.set(table, lists)
  kernel.replaceServiceRules(Object.assign(table, { choose }))
}

function listName({ name }: ServicePortRule, endpoint: string): string {
  return `${name} ${endpoint}`
}

function note(recent: Recent, client: string, nowMs: number): void {
  recent.delete(client)
  recent.set(client, nowMs)
  const [oldest = ''] = recent.keys()
  if (recent.size > mostClients) recent.delete(oldest)
}
