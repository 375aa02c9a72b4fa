// The plugins of one server block, in the order in which CoreDNS runs them.
import { memoize, memoizeText } from '../../apimachinery/memoize.ts'
import type { Service } from '../../apis/core/types.ts'
import type { DnsAnswer, DnsRequest, DnsResponse } from '../../protocols/dns.ts'
import type { Host } from '../../simulation/host.ts'
import type { PathDecision } from '../../simulation/path-decision.ts'
import { answerQuestion, type ClusterCache, type ClusterNames } from './cluster-names.ts'
import { type Directive, isInZone, type ServerBlock, zoneOf } from './corefile.ts'
import { Forwarder } from './forward.ts'

type Done = (response: DnsResponse) => void
/** `service` is the one that the kubernetes plugin found under the name. */
type Found = (response: DnsResponse, service?: Service) => void
type Cached = { readonly response: DnsResponse; readonly service: Service | undefined; readonly untilMs: number }

const clusterDomain = 'cluster.local'
const maxCached = 9984
/** The cache plugin's default for responses without records. */
const denialSeconds = 30
const failed: DnsResponse = { rcode: 'SERVFAIL', answers: [] }

export class Server {
  readonly block: ServerBlock
  readonly #host: Host
  /** Undefined without the kubernetes plugin. */
  readonly #names: ClusterCache | undefined
  readonly #forwarders: readonly Forwarder[]
  readonly #cache = new Map<string, Cached>()
  /** The latest answer that follows from a Service alone. It holds until that object or its namespace changes. */
  #repeatable: { asked: string; type: string; response: DnsResponse; service: Service } | undefined

  constructor(host: Host, block: ServerBlock, connect: () => ClusterCache) {
    this.block = block
    this.#host = host
    this.#names = this.all('kubernetes').length > 0 ? connect() : undefined
    this.#forwarders = this.all('forward').map((directive) => new Forwarder(host, directive))
  }

  forwarderOf(name: string): Forwarder | undefined {
    return this.#forwarders.find((one) => one.handles(name))
  }

  readonly all: (name: string) => readonly Directive[] = memoizeText(
    (name) => this.block.directives.filter((directive) => directive.name === name),
    100,
  )

  /** Of a kubernetes plugin, longest first. */
  readonly #zonesOf = memoize(({ args }: Directive): readonly string[] =>
    (args.length === 0 ? this.block.zones.map((zone) => zone || clusterDomain) : args.map(zoneOf)).sort(
      (a, b) => b.length - a.length,
    ),
  )

  /** `follow` resolves the target of an alias, in whichever block serves it. */
  resolve(asked: string, type: DnsRequest['type'], follow: (name: string, done: Done) => void, done: Done): void {
    const balanced: Done = (response) => done(this.all('loadbalance').length > 0 ? this.#shuffled(response) : response)
    const cached = this.#cache.get(`${type} ${asked}`)
    const report = this.#host.trace.pathReporter
    if (cached && cached.untilMs > this.#host.clock.nowMs()) {
      report?.(decisionOf(cached.service, true))
      return balanced(cached.response)
    }
    const last = this.#repeatable
    if (last?.asked === asked && last.type === type && this.#isCurrent(last.service)) {
      report?.(decisionOf(last.service, false))
      return balanced(last.response)
    }
    const name = rewritten(asked, this.all('rewrite'))
    this.#lookUp(name, type, follow, ({ rcode, answers }, service) => {
      const response = { rcode, answers: answers.map((one) => (one.name === name ? { ...one, name: asked } : one)) }
      this.#store(asked, type, response, service)
      const [only] = answers
      const isClusterIp = only?.type === 'A' && only.address === service?.spec.clusterIP
      if (service && isClusterIp && !this.#cache.has(`${type} ${asked}`))
        this.#repeatable = { asked, type, response, service }
      report?.(decisionOf(service, false))
      balanced(response)
    })
  }

  #isCurrent(service: Service): boolean {
    const { namespace = '', name } = service.metadata
    return this.#names?.service(namespace, name) === service && this.#names.hasNamespace(namespace)
  }

  #lookUp(name: string, type: DnsRequest['type'], follow: (name: string, done: Done) => void, done: Found): void {
    const fallsThrough = ({ lines }: Directive) =>
      lines.some(([word, ...zones]) => word === 'fallthrough' && isInAny(name, zones))
    for (const hosts of this.all('hosts')) {
      if (!isInAny(name, hosts.args.slice(1))) continue
      const answers = listed(hosts, name)
      if (answers.length > 0) return done({ rcode: 'NOERROR', answers: type === 'A' ? answers : [] })
      if (!fallsThrough(hosts)) return done(failed)
    }
    for (const plugin of this.all('kubernetes')) {
      const zone = this.#zonesOf(plugin).find((one) => isInZone(name, one))
      if (zone === undefined || !this.#names) continue
      const names = this.#names
      let service: Service | undefined
      const { hasNamespace, slices, servicesAt, slicesAt } = names
      const noting: ClusterNames = {
        hasNamespace,
        slices,
        servicesAt,
        slicesAt,
        service: (...key) => (service = names.service(...key)),
      }
      const response = answerInZone(name, zone, type, noting, plugin)
      if (response.rcode === 'NXDOMAIN' && fallsThrough(plugin)) continue
      if (response.rcode === 'NXDOMAIN' && !this.#names.isSynced) return done(failed)
      const [alias] = response.answers
      if (alias?.type !== 'CNAME' || type === 'CNAME') return done(response, service)
      return follow(zoneOf(alias.target), ({ answers }) =>
        done({ rcode: 'NOERROR', answers: [alias, ...answers] }, service),
      )
    }
    const report = (response: DnsResponse, error?: string): void => {
      if (error && this.all('errors').length > 0)
        this.#host.stdio.stdout(`[ERROR] plugin/errors: 2 ${name}. ${type}: ${error}\n`)
      done(response)
    }
    const forwarder = this.forwarderOf(name)
    if (forwarder) forwarder.forward({ question: name, type }, report)
    else report(failed, `plugin/${this.all('kubernetes').length > 0 ? 'kubernetes' : 'errors'}: no next plugin found`)
  }

  #store(name: string, type: string, response: DnsResponse, service: Service | undefined): void {
    const [cache] = this.all('cache')
    if (!cache || response.rcode === 'SERVFAIL' || response.rcode === 'REFUSED') return
    const hasTtl = /^\d+$/.test(cache.args[0] ?? '')
    const kind = response.answers.length > 0 ? 'success' : 'denial'
    const isDisabled = cache.lines.some(
      ([word, what, ...zones]) => word === 'disable' && what === kind && isInAny(name, zones),
    )
    if (isDisabled || !isInAny(name, cache.args.slice(hasTtl ? 1 : 0))) return
    const seconds = Math.min(hasTtl ? Number(cache.args[0]) : 3600, response.answers[0]?.ttlSeconds ?? denialSeconds)
    if (this.#cache.size >= maxCached) this.#cache.clear()
    this.#cache.set(`${type} ${name}`, { response, service, untilMs: this.#host.clock.nowMs() + seconds * 1000 })
  }

  /** Address records in a random order, after any aliases. */
  #shuffled(response: DnsResponse): DnsResponse {
    const { rcode, answers } = response
    if (answers.length < 2) return response
    const addresses = answers.filter(({ type }) => type === 'A')
    const first = addresses.length > 1 ? this.#host.random.below(addresses.length) : 0
    return {
      rcode,
      answers: [...answers.filter(({ type }) => type !== 'A'), ...addresses.slice(first), ...addresses.slice(0, first)],
    }
  }
}

function decisionOf(found: Service | undefined, isCached: boolean): PathDecision {
  if (!found) return { type: 'dns', service: undefined, isCached }
  const { metadata, spec } = found
  const type = spec.clusterIP === 'None' ? 'headless' : (spec.type ?? 'ClusterIP')
  const service = { kind: 'Service', namespace: metadata.namespace ?? '', name: metadata.name, type }
  return { type: 'dns', service, isCached }
}

/** No zones means all of the block's. */
function isInAny(name: string, zones: readonly string[]): boolean {
  return zones.length === 0 || zones.some((zone) => isInZone(name, zoneOf(zone)))
}

/** `kubernetes company.test cluster.local`: every zone has the same names. */
function answerInZone(
  name: string,
  zone: string,
  type: DnsRequest['type'],
  names: ClusterNames,
  { lines }: Directive,
): DnsResponse {
  const option = (key: string) => lines.find(([word]) => word === key)?.[1]
  if (name.endsWith(`.pod.${zone}`) && (option('pods') ?? 'disabled') === 'disabled')
    return { rcode: 'NXDOMAIN', answers: [] }
  const domain = zone.endsWith('.arpa') ? clusterDomain : zone
  const question = zone.endsWith('.arpa') ? name : name.slice(0, name.length - zone.length) + clusterDomain
  const { rcode, answers } = answerQuestion({ question, type }, names)
  const inZone = (text: string) =>
    text.endsWith(`.${clusterDomain}`) ? text.slice(0, -clusterDomain.length) + domain : text
  const ttlSeconds = Number(option('ttl') ?? 5)
  return {
    rcode,
    answers: answers.map((one) => ({
      ...one,
      name: inZone(one.name),
      ttlSeconds,
      ...('target' in one && one.type !== 'CNAME' && { target: inZone(one.target) }),
    })),
  }
}

/** `rewrite name [exact|prefix|suffix|substring] FROM TO`; the first match wins. */
function rewritten(name: string, rules: readonly Directive[]): string {
  for (const { args } of rules) {
    const words = ['stop', 'continue'].includes(args[0] ?? '') ? args.slice(1) : args
    if (words[0] !== 'name') continue
    const [kind = '', from = '', to = ''] = words.length === 3 ? ['exact', ...words.slice(1)] : words.slice(1)
    const changed = rewriteName(name, kind, from.replace(/(.)\.$/, '$1'), to.replace(/(.)\.$/, '$1'))
    if (changed !== undefined) return changed
  }
  return name
}

function rewriteName(name: string, kind: string, from: string, to: string): string | undefined {
  if (kind === 'exact') return name === from ? to : undefined
  if (kind === 'prefix') return name.startsWith(from) ? to + name.slice(from.length) : undefined
  if (kind === 'suffix') return name.endsWith(from) ? name.slice(0, name.length - from.length) + to : undefined
  if (kind === 'substring') return name.includes(from) ? name.replace(from, to) : undefined
  return undefined
}

/** `10.0.0.1 example.org www.example.org`, as in /etc/hosts. */
function listed({ lines }: Directive, name: string): DnsAnswer[] {
  return lines.flatMap(([address = '', ...hosts]) =>
    /^\d+(\.\d+){3}$/.test(address) && hosts.some((one) => one.toLowerCase().replace(/\.$/, '') === name)
      ? [{ type: 'A' as const, name, address, ttlSeconds: 3600 }]
      : [],
  )
}
