// iptables, iptables-save and iptables-restore.

import { getopt, OptionError, type Options } from '#workers/lib/flags/getopt.ts'
import { addressIn } from '#workers/lib/hosts-file.ts'
import { compileRule } from '#workers/simulation/net/iptables-rule.ts'
import { type Chain, iptablesTables, Netfilter, type Table } from '#workers/simulation/net/netfilter.ts'
import type { NetworkStack } from '#workers/simulation/net/network-stack.ts'
import { type Commands, command, Failure, type Invocation } from '../../admin/command.ts'
import { readInput } from '../../read-input.ts'
import { adminStack, noteEdit } from './access.ts'
import { chainsOf, jumpOf, listChain, referenceCounts, ruleLines, savedTable } from './iptables-listing.ts'
import { iptablesVersion, parseRule, rewriteRuleArguments, ruleFlags, usageError } from './iptables-syntax.ts'

const spec = {
  usage: '[-t TABLE] COMMAND [CHAIN [NUMBER | POLICY]] [RULE]',
  flags: `A|append I|insert D|delete R|replace C|check L|list S|list-rules F|flush Z|zero N|new-chain X|delete-chain P|policy
    t|table= n|numeric v|verbose line-numbers V|version ${ruleFlags}`,
  harmless: 'w|wait x|exact',
  unsupported: 'E|rename-chain g|goto= f|fragment c|set-counters=',
  rewrite: rewriteRuleArguments,
}

const noChain = () => new Failure('iptables: No chain/target/match by that name.')

function stackOf(invocation: Invocation): NetworkStack {
  const denied = `${invocation.name} ${iptablesVersion}: Could not fetch rule set generation id: Permission denied (you must be root)`
  return adminStack(invocation, denied, 4)
}

function tableOf(netfilter: Netfilter, name: string): Table {
  if (Object.hasOwn(iptablesTables, name)) return netfilter.table(name)
  throw new Failure(
    `iptables ${iptablesVersion}: table '${name}' does not exist\nPerhaps iptables or your kernel needs to be upgraded.`,
    3,
  )
}

function leadsTo(table: Table, from: string, to: string, seen = new Set<string>()): boolean {
  if (from === to) return true
  if (seen.has(from)) return false
  seen.add(from)
  return table.get(from)?.rules.some((rule) => leadsTo(table, jumpOf(rule), to, seen)) ?? false
}

/** The commands that take a rule. */
function changeRule({ fs }: Invocation, options: Options, action: string, tableName: string, chain: Chain): void {
  const [, position] = options.operands
  const { text, jump } = parseRule(options.given, tableName, (name) => addressIn(fs.tryRead('/etc/hosts') ?? '', name))
  if (jump !== undefined && (!chain.table.has(jump) || chain.table.get(jump)?.base))
    throw usageError(`Chain '${jump}' does not exist`)
  if (position !== undefined && (!/^[1-9]\d*$/.test(position) || action === 'A' || action === 'C'))
    throw usageError(`Bad argument \`${position}'`)
  if ('AIR'.includes(action) && jump !== undefined && leadsTo(chain.table, jump, chain.name))
    throw new Failure(
      `iptables ${iptablesVersion}:  RULE_APPEND failed (Too many links): rule in chain ${chain.name}`,
      4,
    )
  if (action === 'A') return void chain.add(compileRule(text))
  const { rules } = chain
  const index = Number(position ?? 1) - 1
  if (action === 'I') {
    if (index > rules.length) throw new Failure('iptables: Index of insertion too big.')
    const [before, after] = [rules[index - 1], rules[index]]
    return void chain.add(compileRule(text), !before ? 'start' : !after ? 'end' : (before.order + after.order) / 2)
  }
  if (action === 'R' && position === undefined) throw usageError('-R requires a rule number')
  const rule = position === undefined ? rules.find((one) => one.text === text) : rules[index]
  if (!rule && position !== undefined)
    throw new Failure(`iptables: Index of ${action === 'R' ? 'replacement' : 'deletion'} too big.`)
  if (!rule) throw new Failure('iptables: Bad rule (does a matching rule exist in that chain?).')
  if (action !== 'C') chain.remove(rule)
  if (action === 'R') chain.add(compileRule(text), rule.order)
}

/** Returns whether the command changes anything. */
function run(invocation: Invocation, options: Options, netfilter: Netfilter, tableName: string): boolean {
  const [action, second] = [...'AIDRCLSFZNXP'].filter((letter) => options.has(letter))
  if (!action) throw usageError('no command specified')
  if (second) throw usageError(`Cannot use -${second} with -${action}`)
  const table = tableOf(netfilter, tableName)
  const [name, policy, extra] = options.operands
  const bad = extra ?? ('AIDRCP'.includes(action) ? undefined : policy)
  if (bad !== undefined) throw usageError(`Bad argument \`${bad}'`)
  if (name === undefined && 'AIDRCNP'.includes(action)) throw usageError(`option "-${action}" requires an argument`)
  if (action === 'N' && name !== undefined) {
    if (table.has(name)) throw new Failure('iptables: Chain already exists.')
    if (!/^\S{1,28}$/.test(name) || /^(ACCEPT|DROP|REJECT|RETURN)$/.test(name))
      throw usageError(`Invalid chain name \`${name}'`)
    netfilter.chain(tableName, name)
    return true
  }
  const named = name === undefined ? undefined : table.get(name)
  if (name !== undefined && !named) throw noChain()
  const chains = named ? [named] : chainsOf(table)
  const references = 'LX'.includes(action) ? referenceCounts(table) : new Map<string, number>()
  switch (action) {
    case 'L': {
      const listing = {
        isNumeric: options.has('n'),
        isVerbose: options.has('v'),
        hasNumbers: options.has('line-numbers'),
      }
      invocation.print(
        chains.map((chain) => listChain(chain, references.get(chain.name) ?? 0, listing).join('\n')).join('\n\n'),
      )
      return false
    }
    case 'S':
      invocation.print(
        [
          ...chains.map(({ name, base }) => (base ? `-P ${name} ${base.policy}` : `-N ${name}`)),
          ...ruleLines(chains),
        ].join('\n'),
      )
      return false
    case 'Z':
      for (const counted of chains.flatMap((chain) => [chain, ...chain.rules])) counted.packets = 0
      return false
    case 'F':
      for (const chain of chains) chain.flush()
      return true
    case 'X': {
      if (named?.base) throw new Failure("iptables: Can't delete built-in chain.")
      const doomed = chains.filter(({ base }) => !base)
      const busy = doomed.find((chain) => references.has(chain.name) || chain.rules.length > 0)
      if (busy)
        throw new Failure(
          `iptables ${iptablesVersion}:  CHAIN_DEL failed (Device or resource busy): chain ${busy.name}`,
          4,
        )
      for (const chain of doomed) netfilter.deleteChain(chain)
      return true
    }
    case 'P':
      if (!named?.base) throw new Failure('iptables: Bad built-in chain name.')
      if (policy !== 'ACCEPT' && policy !== 'DROP') throw new Failure('iptables: Bad policy name.')
      named.base.policy = policy
      return true
    default:
      if (named) changeRule(invocation, options, action, tableName, named)
      return action !== 'C'
  }
}

const iptables = command(spec, (invocation) => {
  const { options } = invocation
  if (options.has('V')) return invocation.print(`iptables ${iptablesVersion}`)
  const stack = stackOf(invocation)
  if (run(invocation, options, stack.netfilter, options.get('t') ?? 'filter')) noteEdit(stack)
})

const save = command({ flags: 't|table=', unsupported: 'c|counters f|file=' }, (invocation) => {
  const { netfilter } = stackOf(invocation)
  const only = invocation.options.get('t')
  const date = new Date(invocation.host.clock.unixMs())
    .toUTCString()
    .replace(/^(\w+), 0?(\d+) (\w+) (\d+) (\S+).*/, '$1 $3 $2 $5 $4')
  for (const name of only ? [only] : Object.keys(iptablesTables).filter((one) => netfilter.tables.has(one)))
    invocation.print(
      `# Generated by iptables-save ${iptablesVersion} on ${date}`,
      savedTable(name, tableOf(netfilter, name)).join('\n'),
      `# Completed on ${date}`,
    )
})

function restoreInto(invocation: Invocation, netfilter: Netfilter, text: string, flushes: boolean): void {
  let table = ''
  for (const [i, line] of text.split('\n').entries()) {
    const words = (line.match(/"(?:\\.|[^"])*"|\S+/g) ?? []).map((word) => word.replace(/^"|"$|\\(.)/g, '$1'))
    const [first = '#', policy = '-'] = words
    try {
      if (first.startsWith('#')) continue
      if (first.startsWith('*')) {
        table = first.slice(1)
        const chains = tableOf(netfilter, table)
        if (flushes) netfilter.purge(table, () => true)
        if (flushes) for (const { base } of chains.values()) if (base) base.policy = 'ACCEPT'
      } else if (table === '') throw new Failure('no table is selected')
      else if (first === 'COMMIT') table = ''
      else if (first.startsWith(':')) {
        const { base } = netfilter.chain(table, first.slice(1))
        if (base && /^(ACCEPT|DROP)$/.test(policy)) base.policy = policy
      } else run(invocation, getopt(rewriteRuleArguments(words), spec), netfilter, table)
    } catch (error) {
      if (!(error instanceof Failure || error instanceof OptionError)) throw error
      throw new Failure(`iptables-restore: line ${i + 1} failed: ${error.message.split('\n')[0]}`)
    }
  }
  if (table !== '') throw new Failure(`iptables-restore: COMMIT expected at line ${text.split('\n').length}`)
}

const restore = command({ usage: '[FILE]', flags: 'n|noflush t|test', harmless: 'w|wait' }, async (invocation) => {
  const { host, fs, options, operands } = invocation
  const text = operands[0] === undefined ? await readInput(host) : fs.readFile(operands[0])
  const stack = stackOf(invocation)
  // Nothing changes unless all of it applies to a copy.
  const copy = new Netfilter()
  for (const name of Object.keys(iptablesTables))
    for (const chain of stack.netfilter.tables.get(name)?.values() ?? [])
      for (const rule of [undefined, ...chain.rules]) {
        const copied = copy.chain(name, chain.name)
        if (rule) copied.add(rule)
      }
  restoreInto(invocation, copy, text, !options.has('n'))
  if (options.has('t')) return
  restoreInto(invocation, stack.netfilter, text, !options.has('n'))
  noteEdit(stack)
})

export const commands: Commands = { iptables, 'iptables-save': save, 'iptables-restore': restore }
