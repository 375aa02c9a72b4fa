// Validates a rule from the command line and writes it as iptables-save would, which is the form that the kernel takes.
import { ipv4Range } from '#workers/lib/ip.ts'
import { subnetOf } from '#workers/simulation/net/ip-range.ts'
import { Failure, unsupported } from '../../admin/command.ts'

export const iptablesVersion = 'v1.8.11 (nf_tables)'

export function usageError(message: string): Failure {
  return new Failure(
    `iptables ${iptablesVersion}: ${message}\nTry \`iptables -h' or 'iptables --help' for more information.`,
    2,
  )
}

const portNames: Readonly<Record<string, number>> = { ssh: 22, domain: 53, http: 80, https: 443 }

function ports(text: string): string {
  return text.replace(/[^,:]+/g, (port) => {
    if (Object.hasOwn(portNames, port)) return `${portNames[port]}`
    if (!/^\d+$/.test(port) || Number(port) > 65_535) throw usageError(`invalid port/service \`${port}' specified`)
    return port
  })
}

function oneOf(what: string, pattern: RegExp): (text: string) => string {
  return (text) => {
    if (!pattern.test(text)) throw unsupported('iptables', `${what} '${text}'`)
    return text
  }
}

const states = oneOf('the state', /^((NEW|RELATED|ESTABLISHED|INVALID|DNAT)(,|$))+$/)
const mark = oneOf('the mark', /^(0x[\da-f]+|\d+)(\/(0x[\da-f]+|\d+))?$/)
const icmpTypes: Readonly<Record<string, string>> = { 'echo-request': '8', ping: '8', 'echo-reply': '0' }

/** Each option's module ('': that of the protocol), and the canonical form of its value. */
const matches: Readonly<Record<string, readonly [module: string, canonical?: (text: string) => string]>> = {
  dport: ['', ports],
  sport: ['', ports],
  'icmp-type': ['', (text) => oneOf('the ICMP type', /^[08]$/)(icmpTypes[text] ?? text)],
  dports: ['multiport', ports],
  sports: ['multiport', ports],
  comment: ['comment', (text) => (/^[\w-]+$/.test(text) ? text : `"${text.replace(/["\\]/g, '\\$&')}"`)],
  state: ['state', states],
  ctstate: ['conntrack', states],
  'src-type': ['addrtype', oneOf('the address type', /^LOCAL$/)],
  'dst-type': ['addrtype', oneOf('the address type', /^LOCAL$/)],
  mark: ['mark', mark],
  mode: ['statistic', oneOf('the mode', /^random$/)],
  probability: ['statistic', oneOf('the probability', /^(0?\.\d+|[01](\.0*)?)$/)],
  'match-set': ['set', String],
  set: ['recent'],
  rcheck: ['recent'],
  seconds: ['recent', oneOf('the duration', /^\d+$/)],
  reap: ['recent'],
  name: ['recent', oneOf('the name', /^\S+$/)],
  mask: ['recent', oneOf('the mask', /^255\.255\.255\.255$/)],
  rsource: ['recent'],
}

const ipAndPort = oneOf('the address', /^\d+(\.\d+){3}(:\d+)?$/)

/** Each target's option, its canonical form, and its default if it is optional. */
const targets: Readonly<
  Record<string, readonly [option?: string, canonical?: (text: string) => string, fallback?: string]>
> = {
  ACCEPT: [],
  DROP: [],
  RETURN: [],
  MASQUERADE: [],
  REJECT: [
    'reject-with',
    oneOf('the reject type', /^(tcp-reset|icmp-(port|host)-unreachable|icmp-(host|admin)-prohibited)$/),
    'icmp-port-unreachable',
  ],
  DNAT: ['to-destination', ipAndPort],
  SNAT: ['to-source', oneOf('the address', /^\d+(\.\d+){3}$/)],
  REDIRECT: ['to-ports', ports],
  MARK: ['set-xmark', (text) => (mark(text).includes('/') ? text : `0x${Number(text).toString(16)}/0xffffffff`)],
}

const valued = Object.entries(matches).map(([name, [, canonical]]) => (canonical ? `${name}=` : name))

/** In the syntax of getopt. `!` has to be passed as `--not`. */
export const ruleFlags = `not s|source|src= d|destination|dst= i|in-interface= o|out-interface= p|protocol= m|match= j|jump=
  reject-with= to-destination|to= to-source= to-ports|to-port= set-xmark|set-mark= random-fully
  ${valued.join(' ').replace('dport=', 'dport|destination-port=').replace('sport=', 'sport|source-port=')}`

/** Prepares arguments for getopt, which knows neither `!` nor an option with two values. */
export function rewriteRuleArguments(args: readonly string[]): string[] {
  return args.flatMap((arg, i) => {
    if (args[i - 2] === '--match-set') return []
    return args[i - 1] === '--match-set' ? `${arg} ${args[i + 1]}` : arg === '!' ? '--not' : arg
  })
}

export type RuleSpec = { readonly text: string; readonly jump: string | undefined }

/** `resolve` looks up host names. `jump` is the user's chain that the rule jumps to. */
export function parseRule(
  given: readonly (readonly [string, string])[],
  table: string,
  resolve: (name: string) => string | undefined,
): RuleSpec {
  const all = given.map(([name, value], i) => ({ name, value, not: given[i - 1]?.[0] === 'not' ? '! ' : '' }))
  const find = (name: string) => all.findLast((one) => one.name === name)
  const protocol = find('p')?.value.toLowerCase() ?? 'all'
  if (!/^(all|tcp|udp|icmp|sctp|ipip)$/.test(protocol)) throw usageError(`unknown protocol "${protocol}" specified`)
  const words: string[] = []
  for (const { name, value, not } of [...'sdiop'].flatMap((letter) => find(letter) ?? [])) {
    const text = name === 's' || name === 'd' ? network(value, resolve) : name === 'p' ? protocol : value
    if (text !== '0.0.0.0/0' && text !== 'all') words.push(`${not}-${name} ${text}`)
  }
  const modules = ['tcp', 'udp', 'icmp', ...Object.values(matches).map(([module]) => module)]
  let current = ''
  for (const { name, value, not } of all) {
    if (name === 'm' && !modules.includes(value))
      throw unsupported('iptables', `the match '${value}'`, new Set(modules.filter(Boolean)))
    const [own, canonical] = matches[name] ?? []
    const module = name === 'm' ? value : own === '' ? protocol : own
    if (module === undefined) continue
    const fits = name === 'icmp-type' ? protocol === 'icmp' : !/ports?$/.test(name) || /^(tcp|udp|sctp)$/.test(protocol)
    if (!fits) throw usageError(`unknown option "--${name}"`)
    if (module !== current) words.push(`-m ${module}`)
    current = module
    if (name !== 'm') words.push(`${not}--${name}${canonical ? ` ${canonical(value)}` : ''}`)
  }
  const target = find('j')?.value
  if (target === undefined) return { text: words.join(' '), jump: undefined }
  if (/^(LOG|NFLOG|NFQUEUE|NOTRACK|CT|TRACE|TCPMSS|TPROXY)$/.test(target))
    throw unsupported('iptables', `the target ${target}`, Object.keys(targets))
  if (/^(DNAT|SNAT|MASQUERADE|REDIRECT)$/.test(target) && table !== 'nat')
    throw new Failure(
      `iptables ${iptablesVersion}:  RULE_APPEND failed (Invalid argument): ${target} needs the nat table`,
      4,
    )
  if (target === 'DROP' && table === 'nat')
    throw usageError('\nThe "nat" table is not intended for filtering, the use of DROP is therefore inhibited.\n')
  words.push(`-j ${target}`)
  const [option, canonical, fallback] = targets[target] ?? []
  const stray = all.find(({ name }) => name !== option && Object.values(targets).some(([other]) => other === name))
  if (stray && !(option && stray.name === 'to-destination')) throw usageError(`unknown option "--${stray.name}"`)
  if (option && canonical) {
    const value = (find(option) ?? stray)?.value ?? fallback
    if (value === undefined) throw usageError(`${target}: option "--${option}" must be specified`)
    words.push(`--${option} ${canonical(value)}`)
  }
  if (find('random-fully')) words.push('--random-fully')
  return { text: words.join(' '), jump: Object.hasOwn(targets, target) ? undefined : target }
}

function network(text: string, resolve: (name: string) => string | undefined): string {
  if (text.includes(',')) throw unsupported('iptables', 'a list of addresses in one rule')
  const [name = '', prefix = '32'] = text.split('/')
  const cidr = `${name === '0' ? '0.0.0.0' : (resolve(name) ?? name)}/${prefix}`
  if (!ipv4Range(cidr)) throw usageError(`host/network \`${text}' not found`)
  return subnetOf(cidr)
}
