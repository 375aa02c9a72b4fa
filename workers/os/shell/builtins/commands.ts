// Builtins about commands: alias, type, command, builtin, hash, history, compgen and help.
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import { findInPath } from '../../fs/executable.ts'
import { withCallDepth } from '../execution/calls.ts'
import { pace } from '../execution/signals.ts'
import { glob } from '../expansion/glob.ts'
import { CommandError } from '../state/errors.ts'
import type { Shell } from '../state/shell.ts'
import { reservedWords } from '../syntax/parser.ts'
import { printFunction } from '../syntax/printer.ts'
import { singleQuote } from '../syntax/quoting.ts'
import { type Builtin, type Builtins, type Call, forEachOperand, integerOperand, withOptions } from './builtin.ts'

type Meaning = {
  readonly kind: 'alias' | 'keyword' | 'function' | 'builtin' | 'file'
  /** What `command -v` prints. */
  readonly brief: string
  /** What `type` prints after the name. */
  readonly description: string
}

/** In order of precedence. */
function meanings(shell: Shell, name: string): Meaning[] {
  const { fs, isBash } = shell
  const alias = shell.parserOptions.alias?.(name)
  const body = shell.functions.get(name)?.body
  const directories = shell.variables.text('PATH')?.split(':') ?? [undefined]
  const isExecutable = fs.tryStat(name)?.type === 'file' && fs.access(name, 'x')
  const paths = name.includes('/')
    ? [isExecutable ? name : undefined]
    : directories.map((directory) => findInPath(fs, name, directory))
  const found: Meaning[] = []
  const add = (kind: Meaning['kind'], description: string, brief = name) => found.push({ kind, brief, description })
  if (alias !== undefined)
    add('alias', isBash ? `aliased to \`${alias}'` : `an alias for ${alias}`, `alias ${name}=${singleQuote(alias)}`)
  if (reservedWords[shell.dialect].has(name)) add('keyword', 'a shell keyword')
  if (body)
    add(
      'function',
      isBash
        ? `a function\n${printFunction(name, body).trimEnd()}`
        : `a ${shell.dialect === 'dash' ? 'shell ' : ''}function`,
    )
  if (shell.interpreter.hasBuiltin(shell, name)) add('builtin', 'a shell builtin')
  for (const path of paths) if (path) add('file', path, path)
  return found
}

function notFound({ shell }: Call, name: string): CommandError {
  return new CommandError(`${name}: not found`, shell.isBash ? 1 : 127)
}

const type = withOptions('[-afptP] name [name ...]', { flags: 'a f p t P' }, (call, options) =>
  forEachOperand(call, options.operands, (name) => {
    const found = meanings(call.shell, name)
      .filter(({ kind }) => (options.has('P') ? kind === 'file' : kind !== 'function' || !options.has('f')))
      .slice(0, options.has('a') ? undefined : 1)
    if (found.length === 0 && !options.has('t', 'p', 'P')) throw notFound(call, name)
    for (const { kind, brief, description } of found) {
      if (options.has('t')) call.shell.print(`${kind}\n`)
      else if (!options.has('p', 'P')) call.shell.print(`${name} is ${description}\n`)
      else if (kind === 'file') call.shell.print(`${brief}\n`)
    }
    return found.length > 0
  }),
)

/** Runs a command for a builtin, whose name does not belong in the command's errors. */
async function runArguments(shell: Shell, argv: readonly string[]): Promise<number> {
  try {
    return argv.length === 0
      ? 0
      : await withCallDepth(shell, () => pace(shell).then(() => shell.interpreter.runArguments(shell, argv)))
  } catch (error) {
    if (!(error instanceof CommandError)) throw error
    shell.report(error.message)
    return error.status
  }
}

const command = withOptions('[-pVv] command [arg ...]', { flags: 'v V', harmless: 'p' }, (call, options) => {
  const { shell } = call
  const { operands } = options
  if (!options.has('v', 'V')) return runArguments(shell, operands)
  let hasFound = operands.length === 0
  forEachOperand(call, operands, (name) => {
    const [meaning] = meanings(shell, name)
    if (!meaning && options.has('V')) throw notFound(call, name)
    if (meaning) shell.print(options.has('V') ? `${name} is ${meaning.description}\n` : `${meaning.brief}\n`)
    hasFound ||= meaning !== undefined
  })
  return hasFound ? 0 : shell.isBash ? 1 : 127
})

const builtin = withOptions('[shell-builtin [arg ...]]', {}, ({ shell }, { operands }) => {
  const [name] = operands
  if (name !== undefined && !shell.interpreter.hasBuiltin(shell, name))
    throw new CommandError(`${name}: not a shell builtin`)
  return runArguments(shell, operands)
})

/** The shell searches PATH each time, so its table is always empty. */
const hash = withOptions('[-r] [name ...]', { harmless: 'r d l', unsupported: 'p= t' }, (call, { operands }) => {
  if (call.args.length === 0) call.shell.print('hash: hash table empty\n')
  return forEachOperand(call, operands, (name) => {
    if (meanings(call.shell, name).length === 0) throw new CommandError(`${name}: not found`)
  })
})

const alias = withOptions('[-p] [name[=value] ... ]', { harmless: 'p' }, (call, { operands }) => {
  const { aliases, isBash } = call.shell
  return forEachOperand(call, operands.length > 0 ? operands : [...aliases.keys()].sort(), (operand) => {
    const [, name = '', value] = /^(.[^=]*)(?:=(.*))?$/s.exec(operand) ?? []
    if (value !== undefined && /[\s/$`'"\\;&|()<>]/.test(name)) throw new CommandError(`\`${name}': invalid alias name`)
    if (value !== undefined) return aliases.set(name, value)
    const text = aliases.get(name)
    if (text === undefined) throw new CommandError(`${name}: not found`)
    return call.shell.print(`${isBash ? 'alias ' : ''}${name}=${singleQuote(text)}\n`)
  })
})

const unalias = withOptions('[-a] name [name ...]', { flags: 'a' }, (call, options) => {
  if (options.has('a')) call.shell.aliases.clear()
  return forEachOperand(call, options.operands, (name) => {
    if (!call.shell.aliases.delete(name)) throw new CommandError(`${name}: not found`)
  })
})

const history = withOptions('[-c] [n]', { flags: 'c', unsupported: 'a d= n p r s w' }, (call, options) => {
  const { shell } = call
  if (options.has('c')) shell.history = []
  const count = integerOperand(call, options.operands[0] ?? `${shell.history.length}`)
  const lines = shell.history.map((line, index) => `${`${index + 1}`.padStart(5)}  ${line}\n`)
  shell.print(lines.slice(Math.max(0, lines.length - count)).join(''))
  return 0
})

const compgen = withOptions(
  '[-aev] [-A function] [-G globpat] [-W wordlist] [word]',
  { flags: 'a e v A= G= W=' },
  ({ shell }, options) => {
    const action = options.get('A')
    if (action !== undefined && action !== 'function') throw new CommandError(notSupported(`-A ${action}`), 2)
    const pattern = options.get('G')
    const words = [
      ...(options.has('a') ? [...shell.aliases.keys()].sort() : []),
      ...(options.has('e') ? Object.keys(shell.variables.environment()).sort() : []),
      ...(options.has('v') ? shell.variables.names() : []),
      ...(action ? [...shell.functions.keys()].sort() : []),
      ...(pattern ? (glob(shell.fs, pattern, shell.options) ?? [pattern].filter((path) => shell.fs.access(path))) : []),
      ...(options.get('W')?.match(/\S+/g) ?? []),
    ].filter((word) => word.startsWith(options.operands[0] ?? ''))
    shell.print(words.map((word) => `${word}\n`).join(''))
    return Number(words.length === 0)
  },
)

/** The terminal completes kubectl and its aliases by itself, so `complete -F __start_kubectl k` has nothing to add. */
const complete = withOptions(
  '[-o option] [-F function] [-C command] [-W wordlist] [name ...]',
  { harmless: 'o= F= C= W= A= r d f c' },
  () => 0,
)

const help: Builtin = ({ shell }) => {
  shell.print(`The cluster is reached with kubectl (or k, for short).

  kubectl get nodes                        the machines of the cluster
  kubectl create deployment web --image=nginx --replicas=3
  kubectl get pods -o wide --watch         Ctrl-C ends it
  kubectl describe pod NAME                what happened to a pod, and why
  kubectl apply -f FILE                    apply a manifest; - reads one typed here
  kubectl --help                           every command
  ssh worker-1                             a shell on a node

\`ls /usr/bin\` lists the installed programs, and \`PROGRAM --help\` the options of one.
Pipes, redirections, variables, arrays, loops, functions, traps and jobs work as in bash.
`)
  return 0
}

export const commandBuiltins: Builtins = {
  alias,
  builtin,
  command,
  compgen,
  complete,
  hash,
  help,
  history,
  type,
  unalias,
}
