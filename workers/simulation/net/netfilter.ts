// Tables, chains and rules, as iptables and nftables keep them in the kernel.
import { type CompiledRule, compileRule } from './iptables-rule.ts'
import type { Packet, RuleContext } from './packet.ts'

export type Hook = 'PREROUTING' | 'INPUT' | 'FORWARD' | 'OUTPUT' | 'POSTROUTING'
export type Rule = CompiledRule & { readonly chain: string; readonly order: number; packets: number }
export type Table = Map<string, Chain>

/** Where a base chain is attached. */
export type ChainBase = { readonly hook: Hook; readonly priority: number; readonly isNat: boolean; policy: string }

/** The rule or chain policy that ended the traversal of a base chain. */
export type Verdict = { readonly target: string; readonly chain: string; readonly rule: string }

/** Rules that are turned into chains only when a packet or a command needs them. */
export type DeferredRules = {
  writeFor(ip: string, port: number): void
  writeAll(): void
  remove(): void
}

/** The built-in chains of each iptables table, and the table's priority. */
export const iptablesTables: Readonly<Record<string, readonly [priority: number, ...hooks: Hook[]]>> = {
  raw: [-300, 'PREROUTING', 'OUTPUT'],
  mangle: [-150, 'PREROUTING', 'INPUT', 'FORWARD', 'OUTPUT', 'POSTROUTING'],
  filter: [0, 'INPUT', 'FORWARD', 'OUTPUT'],
  nat: [-100, 'PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING'],
}

const maxDepth = 16
const none: readonly Rule[] = []
const byOrder = (a: Rule, b: Rule): number => a.order - b.order

export class Chain {
  readonly name: string
  readonly table: Table
  readonly base: ChainBase | undefined
  /** Rules by their key, so that a packet meets only those that can match. Each list is in order. */
  readonly #index = new Map<string | number, Rule[]>()
  /** All rules, if none has a key, as in most chains. */
  #unkeyed: readonly Rule[] | undefined = none
  #count = 0
  /** How many packets its policy has decided. */
  packets = 0

  constructor(name: string, table: Table, base?: ChainBase) {
    this.name = name
    this.table = table
    this.base = base
  }

  get rules(): Rule[] {
    return [...this.#index.values()].flat().sort(byOrder)
  }

  /** Adds a rule at the end, at the start, or with an `order` between those of two others. */
  add(compiled: CompiledRule, at: 'end' | 'start' | number = 'end'): Rule {
    const order = at === 'end' ? ++this.#count : at === 'start' ? -++this.#count : at
    const rule = { ...compiled, chain: this.name, order, packets: 0 }
    const list = this.#index.get(rule.key) ?? []
    this.#index.set(rule.key, list)
    list.push(rule)
    if (at !== 'end') list.sort(byOrder)
    this.#reindex()
    return rule
  }

  remove(rule: Rule): void {
    const others = this.#index.get(rule.key)?.filter((other) => other !== rule) ?? []
    if (others.length > 0) this.#index.set(rule.key, others)
    else this.#index.delete(rule.key)
    this.#reindex()
  }

  flush(): void {
    this.#index.clear()
    this.#reindex()
  }

  #reindex(): void {
    this.#unkeyed = this.#index.size === 0 ? none : this.#index.size === 1 ? this.#index.get('') : undefined
  }

  /** A chain of `table` with the same rules, which can change without affecting this one. */
  copyFor(table: Table): Chain {
    const copy = new Chain(this.name, table, this.base && { ...this.base })
    for (const [key, rules] of this.#index) copy.#index.set(key, [...rules])
    copy.#count = this.#count
    copy.#reindex()
    return copy
  }

  #rulesFor({ ip, port }: Packet): readonly Rule[] {
    const index = this.#index
    const general = index.get('') ?? none
    const byIp = index.get(ip)
    const byPort = index.get(port)
    if (general === none && !(byIp && byPort)) return byIp ?? byPort ?? none
    return byIp || byPort ? general.concat(byIp ?? none, byPort ?? none).sort(byOrder) : general
  }

  traverse(packet: Packet, context: RuleContext, depth = 0): Verdict | undefined {
    for (const rule of this.#unkeyed ?? this.#rulesFor(packet)) {
      const target = rule.run(packet, context)
      if (target === undefined) continue
      rule.packets++
      if (target === 'RETURN') break
      if (rule.key) packet.entry ??= rule
      if (target === 'ACCEPT' || target === 'DROP' || target === 'REJECT')
        return { target, chain: this.name, rule: rule.text }
      const verdict = depth < maxDepth && this.table.get(target)?.traverse(packet, context, depth + 1)
      if (verdict) return verdict
    }
    if (this.base) this.packets++
    return undefined
  }
}

export class Netfilter {
  /** iptables tables by name, and nftables tables as `family name`. */
  readonly tables = new Map<string, Table>()
  /** Base chains in order of priority. */
  readonly hooks: Partial<Record<Hook, readonly Chain[]>> = {}
  deferred: DeferredRules | undefined

  table(name: string): Table {
    let table = this.tables.get(name)
    if (table) return table
    table = new Map()
    this.tables.set(name, table)
    const [priority = 0, ...hooks] = iptablesTables[name] ?? []
    for (const hook of hooks) {
      const isSourceNat = name === 'nat' && (hook === 'POSTROUTING' || hook === 'INPUT')
      this.chain(name, hook, { hook, priority: isSourceNat ? 100 : priority, isNat: name === 'nat', policy: 'ACCEPT' })
    }
    return table
  }

  /** Creates the chain if it is missing. */
  chain(tableName: string, name: string, base?: ChainBase): Chain {
    const table = this.table(tableName)
    let chain = table.get(name)
    if (chain) return chain
    chain = new Chain(name, table, base)
    table.set(name, chain)
    if (base)
      this.hooks[base.hook] = [...(this.hooks[base.hook] ?? []), chain].sort(
        (a, b) => (a.base?.priority ?? 0) - (b.base?.priority ?? 0),
      )
    return chain
  }

  deleteChain(chain: Chain): void {
    chain.table.delete(chain.name)
    if (chain.base) this.hooks[chain.base.hook] = this.hooks[chain.base.hook]?.filter((other) => other !== chain) ?? []
  }

  /** Adds each `-A CHAIN rule` (at the end) or `-I CHAIN rule` (at the start) that the table lacks. */
  ensure(table: string, lines: readonly string[]): void {
    for (const line of lines) {
      const [name, text] = splitRuleLine(line)
      const chain = this.chain(table, name)
      if (text && !chain.rules.some((rule) => rule.text === text))
        chain.add(compileRule(text), line.startsWith('-I') ? 'start' : 'end')
    }
  }

  /** Deletes the rules of a table, and the chains other than base chains, whose name or text matches. */
  purge(table: string, matches: (text: string) => boolean): void {
    for (const chain of this.tables.get(table)?.values() ?? []) {
      if (!chain.base && matches(chain.name)) this.deleteChain(chain)
      else for (const rule of chain.rules) if (matches(rule.text)) chain.remove(rule)
    }
  }
}

/** `-A CHAIN rule`; `-N CHAIN` has no rule. */
export function splitRuleLine(line: string): readonly [chain: string, text: string] {
  const end = `${line} `.indexOf(' ', 3)
  return [line.slice(3, end), line.slice(end + 1)]
}
