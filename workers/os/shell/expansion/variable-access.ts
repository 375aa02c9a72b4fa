// Reads and assigns variables as scripts see them: with attributes, namerefs, subscripts and the shell's own variables.
import { checkLength, ShellError } from '../state/errors.ts'
import type { Shell } from '../state/shell.ts'
import { type Scope, ShellArray, type Variable } from '../state/variables.ts'
import { printCommand } from '../syntax/printer.ts'
import { doubleQuote, needsQuotes } from '../syntax/quoting.ts'
import { ArithmeticError, type ArithmeticScope, evaluateArithmetic } from './arithmetic.ts'

/** `subscript` is expanded, but not yet evaluated as arithmetic. */
export type Reference = { readonly name: string; readonly subscript?: string | undefined }

export type ArrayEntry = { readonly key?: string; readonly append?: boolean | undefined; readonly value: string }

type AssignOptions = { readonly append?: boolean | undefined; readonly scope?: Scope | undefined }

const maxNamerefs = 8

const computedVariables = new Map<string, (shell: Shell) => string | readonly string[] | undefined>([
  ['_', (shell) => shell.lastArgument],
  ['BASHPID', ({ host }) => `${host.pid}`],
  ['BASH_COMMAND', ({ command }) => (command ? printCommand(command) : '')],
  ['BASH_LINENO', ({ frames }) => [...frames.map(({ line }) => `${line}`).reverse(), '0']],
  ['BASH_SOURCE', ({ frames, file }) => [file, ...frames.map((frame) => frame.file).reverse()].filter(Boolean)],
  ['BASH_SUBSHELL', (shell) => `${shell.subshellDepth}`],
  ['EPOCHREALTIME', ({ host }) => (host.clock.unixMs() / 1000).toFixed(6)],
  ['EPOCHSECONDS', ({ host }) => `${Math.floor(host.clock.unixMs() / 1000)}`],
  [
    'FUNCNAME',
    ({ frames }) => frames[0] && [...frames.map(({ name }) => name).reverse(), ...(frames[0].file ? ['main'] : [])],
  ],
  ['LINENO', (shell) => `${shell.line}`],
  ['PIPESTATUS', (shell) => shell.pipeStatus.map(String)],
  ['RANDOM', ({ host }) => `${host.random.below(32_768)}`],
  ['SECONDS', (shell) => `${Math.floor((shell.host.clock.nowMs() - shell.startedAtMs) / 1000)}`],
  ['SRANDOM', ({ host }) => `${host.random.below(65_536) * 65_536 + host.random.below(65_536)}`],
])

/** Does not follow namerefs. */
export function findVariable(shell: Shell, name: string): Variable | undefined {
  const isComputed = shell.isBash || name === 'LINENO' || (shell.dialect === 'ash' && /^(RANDOM|EPOCH)/.test(name))
  const value = isComputed ? computedVariables.get(name)?.(shell) : undefined
  if (value === undefined) return shell.variables.get(name)
  return typeof value === 'string' ? { value, flags: '' } : { value: ShellArray.of(value), flags: 'a' }
}

/** Parses `name` or `name[subscript]` from a string, such as an argument of `unset`. */
export function parseReference(shell: Shell, text: string): Reference | undefined {
  const [, name, subscript] = /^([A-Za-z_]\w*)(?:\[(.+)\])?$/s.exec(text) ?? []
  if (name === undefined) return undefined
  const expanded = subscript
    ?.replace(/^(["'])(.*)\1$/s, '$2')
    .replace(/\$(\w+)|\$\{(\w+)\}/g, (_, short?: string, long?: string) => {
      const inner = short ?? long ?? ''
      return (/^\d/.test(inner) ? shell.args[Number(inner) - 1] : shell.variables.text(inner)) ?? ''
    })
  return { name, subscript: expanded }
}

/** Follows namerefs. */
export function resolve(shell: Shell, reference: Reference): Reference {
  let current = reference
  for (let hops = 0; hops < maxNamerefs; hops++) {
    const { value, flags } = shell.variables.get(current.name) ?? {}
    const target = flags?.includes('n') && typeof value === 'string' ? parseReference(shell, value) : undefined
    if (!target) return current
    current = { name: target.name, subscript: current.subscript ?? target.subscript }
  }
  throw new ShellError(`${reference.name}: circular name reference`)
}

function arithmeticScope(shell: Shell): ArithmeticScope {
  const referenceTo = (text: string): Reference => {
    const reference = parseReference(shell, text)
    if (!reference) throw new ShellError(`${text}: bad array subscript`)
    return reference
  }
  const scope: ArithmeticScope = {
    usage: { depth: 0, steps: 0 },
    get(text) {
      const reference = referenceTo(text)
      const value = getValue(shell, reference, scope)
      if (value === undefined && shell.options.has('nounset') && !findVariable(shell, reference.name)?.value)
        throw unboundError(shell, reference.name)
      return value ?? ''
    },
    set: (text, value) => store(shell, resolve(shell, referenceTo(text)), value, {}, scope),
  }
  return scope
}

export function unboundError(shell: Shell, name: string): ShellError {
  return new ShellError(`${name}: ${shell.isBash ? 'unbound variable' : 'parameter not set'}`, true)
}

export function arithmetic(shell: Shell, expression: string, scope = arithmeticScope(shell)): bigint {
  try {
    return evaluateArithmetic(expression, scope)
  } catch (error) {
    if (shell.isBash || !(error instanceof ArithmeticError)) throw error
    const isDivision = error.problem === 'division by 0'
    if (shell.dialect === 'ash') throw new ShellError(isDivision ? 'divide by zero' : 'arithmetic syntax error')
    throw new ShellError(
      `arithmetic expression: ${isDivision ? 'division by zero' : 'expecting primary'}: "${expression}"`,
    )
  }
}

/** Undefined for a negative index before the first element. */
function keyOf(
  shell: Shell,
  variable: Variable | undefined,
  subscript: string,
  scope?: ArithmeticScope,
): string | undefined {
  if (variable?.flags.includes('A')) return subscript === '' ? undefined : subscript
  const index = arithmetic(shell, subscript, scope)
  const key = index < 0n ? index + BigInt(asArray(variable).end) : index
  return key < 0n ? undefined : `${key}`
}

/** A scalar counts as an array of one element. The result must not be changed. */
export function asArray(variable: Variable | undefined): ShellArray {
  const value = variable?.value
  return typeof value === 'object' ? value : ShellArray.of(value === undefined ? [] : [value])
}

export function getValue(shell: Shell, reference: Reference, scope?: ArithmeticScope): string | undefined {
  const { name, subscript } = resolve(shell, reference)
  const variable = findVariable(shell, name)
  if (subscript === undefined) return typeof variable?.value === 'object' ? variable.value.get('0') : variable?.value
  const key = keyOf(shell, variable, subscript, scope)
  if (key === undefined) shell.report(`${name}: bad array subscript`)
  return key === undefined ? undefined : asArray(variable).get(key)
}

export function checkWritable(shell: Shell, name: string, variable = shell.variables.get(name)): void {
  if (variable?.flags.includes('r'))
    throw new ShellError(`${name}: ${shell.isBash ? 'readonly variable' : 'is read only'}`)
}

function converted(shell: Shell, flags: string, old: string, text: string, scope?: ArithmeticScope): string {
  if (flags.includes('i')) return `${BigInt.asIntN(64, arithmetic(shell, old, scope) + arithmetic(shell, text, scope))}`
  checkLength(old.length + text.length)
  return flags.includes('l')
    ? (old + text).toLowerCase()
    : flags.includes('u')
      ? (old + text).toUpperCase()
      : old + text
}

/** `options.scope` bypasses namerefs and outer scopes. */
export function assign(shell: Shell, target: Reference | string, text: string, options: AssignOptions = {}): void {
  const reference = typeof target === 'string' ? { name: target } : target
  store(shell, options.scope ? reference : resolve(shell, reference), text, options)
}

function store(
  shell: Shell,
  { name, subscript }: Reference,
  text: string,
  options: AssignOptions,
  inner?: ArithmeticScope,
): void {
  const { variables } = shell
  const { append, scope = variables.scopeOf(name) } = options
  const variable = scope.entries.get(name)
  const { flags = '', value } = variable ?? {}
  checkWritable(shell, name, variable ?? { value, flags })
  if (subscript !== undefined || /a/i.test(flags)) {
    const key = subscript === undefined ? '0' : keyOf(shell, variable, subscript, inner)
    if (key === undefined) throw new ShellError(`${name}[${subscript}]: bad array subscript`)
    const old = append ? (asArray(variable).get(key) ?? '') : ''
    return variables.setElement(name, key, converted(shell, flags, old, text, inner), scope)
  }
  if (name === 'SECONDS') shell.startedAtMs = shell.host.clock.nowMs() - (Number(text) || 0) * 1000
  if (name === 'OPTIND') shell.getoptsOffset = 0
  const old = append && typeof value === 'string' ? value : ''
  const exported = shell.options.has('allexport') && !flags.includes('x') ? 'x' : ''
  variables.set(name, { value: converted(shell, flags, old, text, inner), flags: flags + exported }, scope)
}

/** `name=(…)`. */
export function assignArray(
  shell: Shell,
  target: string,
  entries: readonly ArrayEntry[],
  options: AssignOptions = {},
): void {
  const { variables } = shell
  const { name } = options.scope ? { name: target } : resolve(shell, { name: target })
  const { append, scope = variables.scopeOf(name) } = options
  const variable = scope.entries.get(name) ?? { value: undefined, flags: '' }
  checkWritable(shell, name, variable)
  const isAssociative = variable.flags.includes('A')
  const flags = /a/i.test(variable.flags) ? variable.flags : `${variable.flags}a`
  const value = append && variable.value !== undefined ? asArray(variable) : new ShellArray(isAssociative)
  variables.set(name, { value, flags }, scope)
  let next = value.end
  for (let at = 0; at < entries.length; at++) {
    const entry = entries[at] as ArrayEntry
    if (isAssociative && entry.key === undefined) {
      store(shell, { name, subscript: entry.value }, entries[++at]?.value ?? '', { scope })
      continue
    }
    const subscript = isAssociative ? entry.key : `${entry.key === undefined ? next : arithmetic(shell, entry.key)}`
    store(shell, { name, subscript }, entry.value, { append: entry.append, scope })
    next = Number(subscript) + 1
  }
}

/** Removes a variable or an element. A local variable of the running function stays local. */
export function unsetVariable(shell: Shell, { name, subscript }: Reference): void {
  const { variables } = shell
  const variable = variables.get(name)
  if (!variable) return
  if (subscript === undefined) {
    const isLocal = variables.scopeOf(name) === variables.local
    return variables.set(name, isLocal ? { value: undefined, flags: '' } : undefined)
  }
  if (/^[@*]$/.test(subscript) && !variable.flags.includes('A')) return assignArray(shell, name, [])
  const key = keyOf(shell, variable, subscript)
  if (key === undefined) throw new ShellError(`[${subscript}]: bad array subscript`)
  variables.setElement(name, key, undefined)
}

export function sortedFlags({ flags }: Variable): string {
  return [...'aAinrtxlu'].filter((flag) => flags.includes(flag)).join('')
}

export function printArray(array: ShellArray): string {
  const entries = array
    .keys()
    .map((key) => `[${needsQuotes(key) ? doubleQuote(key) : key}]=${doubleQuote(array.get(key) ?? '')}`)
  return `(${entries.join(' ')}${array.isAssociative && array.size > 0 ? ' ' : ''})`
}

/** The command that recreates a variable, as `declare -p` prints it. */
export function printDeclaration(name: string, variable: Variable): string {
  const { value } = variable
  const text = value === undefined ? '' : `=${typeof value === 'string' ? doubleQuote(value) : printArray(value)}`
  return `declare -${sortedFlags(variable) || '-'} ${name}${text}`
}
