// The output of iptables -L, iptables -S and iptables-save.
import type { Chain, Rule, Table } from '#workers/simulation/net/netfilter.ts'

export type ListOptions = { readonly isNumeric: boolean; readonly isVerbose: boolean; readonly hasNumbers: boolean }

/** Only the first packet of a connection is counted: a TCP SYN. */
const packetBytes = 60

/** Built-in chains first, the others by name. */
export function chainsOf(table: Table): Chain[] {
  const chains = [...table.values()]
  return [
    ...chains.filter(({ base }) => base),
    ...chains.filter(({ base }) => !base).sort((a, b) => (a.name < b.name ? -1 : 1)),
  ]
}

export function jumpOf({ text }: Pick<Rule, 'text'>): string {
  return /(?:^| )-j (\S+)[^"]*$/.exec(text)?.[1] ?? ''
}

export function referenceCounts(table: Table): Map<string, number> {
  const counts = new Map<string, number>()
  for (const { rules } of table.values())
    for (const jump of rules.map(jumpOf)) counts.set(jump, (counts.get(jump) ?? 0) + 1)
  return counts
}

export function ruleLines(chains: readonly Chain[]): string[] {
  return chains.flatMap(({ name, rules }) => rules.map(({ text }) => `-A ${name} ${text}`.trimEnd()))
}

export function savedTable(name: string, table: Table): string[] {
  const chains = chainsOf(table)
  const heads = chains.map(
    ({ name, base, packets }) => `:${name} ${base?.policy ?? '-'} [${packets}:${packets * packetBytes}]`,
  )
  return [`*${name}`, ...heads, ...ruleLines(chains), 'COMMIT']
}

export function listChain({ name, base, rules, packets }: Chain, references: number, options: ListOptions): string[] {
  const { isVerbose, hasNumbers } = options
  const counted = isVerbose ? ` ${packets} packets, ${packets * packetBytes} bytes` : ''
  return [
    `Chain ${name} (${base ? `policy ${base.policy}${counted}` : `${references} references`})`,
    `${hasNumbers ? 'num  ' : ''}${isVerbose ? ' pkts bytes ' : ''}target     prot opt ${isVerbose ? 'in     out     ' : ''}source               destination         `,
    ...rules.map((rule, i) => (hasNumbers ? `${i + 1}`.padEnd(5) : '') + row(rule, options)),
  ]
}

/** How `-L` words each match and target option. `$1` is the negation. */
const details: readonly (readonly [RegExp, string])[] = [
  [/-m (tcp|udp|sctp)\b/g, '$1'],
  [/(!?) ?--([sd])port (\d+:\d+)/g, ' $2pts:$1$3'],
  [/(!?) ?--([sd])port (\d+)/g, ' $2pt:$1$3'],
  [/-m icmp --icmp-type/, 'icmptype'],
  [/-m (multiport|statistic)/, '$1'],
  [/-m addrtype/, 'ADDRTYPE match'],
  [/-m mark (! )?--mark/, 'mark match $1'],
  [/-m recent --set/, 'recent: SET'],
  [/-m recent --rcheck --seconds/, 'recent: CHECK seconds:'],
  [/--name (\S+) --mask (\S+) --rsource/, 'name: $1 side: source mask: $2'],
  [/--to-(destination|source) /, 'to:'],
  [/--to-ports/, 'redir ports'],
  [/--set-xmark (\w+)\/\1$/, 'MARK or $1'],
  [/--set-xmark (\w+)\/0x0$/, 'MARK xor $1'],
  [/--set-xmark/, 'MARK xset'],
  [/(! )?-[sdiop] \S+|-[mj] \S+|--/g, ''],
]

function row(rule: Rule, { isNumeric, isVerbose }: ListOptions): string {
  const [, before = '', comment = '', after = ''] =
    /^(.*?)(?:-m comment --comment ("(?:\\.|[^"])*"|\S+)(.*))?$/.exec(rule.text) ?? []
  const value = (letter: string, any: string) => {
    const [, not = '', text] = new RegExp(`(?:^| )(?:(!) )?-${letter} (\\S+)`).exec(before) ?? []
    return not + (text?.replace(/\/32$/, '') ?? any)
  }
  const words = (text: string) =>
    details
      .reduce((result, [pattern, words]) => result.replace(pattern, words), text)
      .replace(/ +/g, ' ')
      .trim()
  const [anywhere, anyDevice] = isNumeric ? ['0.0.0.0/0', '*'] : ['anywhere', 'any']
  const counters = isVerbose ? `${`${rule.packets}`.padStart(5)} ${`${rule.packets * packetBytes}`.padStart(5)} ` : ''
  const devices = isVerbose ? `${value('i', anyDevice).padEnd(6)} ${value('o', anyDevice).padEnd(6)}  ` : ''
  const rest = [words(before), comment && `/* ${comment.replace(/^"|"$|\\(.)/g, '$1')} */`, words(after)]
    .filter(Boolean)
    .join(' ')
  return `${counters}${jumpOf(rule).padEnd(9)}  ${value('p', 'all').padEnd(4)} --  ${devices}${value('s', anywhere).padEnd(19)}  ${value('d', anywhere).padEnd(19)}  ${rest}`
}
