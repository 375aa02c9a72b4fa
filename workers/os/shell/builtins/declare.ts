// declare, typeset, local, export, readonly, unset and let.
import { notSupportedPlural } from '#workers/apimachinery/not-supported.ts'
import { ArithmeticError } from '../expansion/arithmetic.ts'
import {
  type ArrayEntry,
  arithmetic,
  assign,
  assignArray,
  findVariable,
  parseReference,
  printArray,
  printDeclaration,
  resolve,
  unsetVariable,
} from '../expansion/variable-access.ts'
import { expandArrayItems } from '../expansion/words.ts'
import { CommandError, Jump, ShellError } from '../state/errors.ts'
import type { Shell } from '../state/shell.ts'
import { type Scope, ShellArray } from '../state/variables.ts'
import { Parser } from '../syntax/parser.ts'
import { printFunction } from '../syntax/printer.ts'
import { isIdentifier, needsQuotes, quote, quoteIfNeeded, singleQuote } from '../syntax/quoting.ts'
import { ParseError } from '../syntax/scanner.ts'
import {
  type Builtin,
  type Builtins,
  type Call,
  forEachOperand,
  invalidIdentifier,
  invalidOption,
  tryAssignment,
  withOptions,
} from './builtin.ts'

/** The option letters after `-` and after `+`. */
type Changes = { readonly on: string; readonly off: string }

const attributes = 'aAilnrtux'
const operandPattern = /^([A-Za-z_]\w*)(?:\[(.+?)\])?(?:(\+?)=(.*))?$/s

/** getopt does not apply, because `+x` is an option too. */
function declaration(letters: string, implied = ''): Builtin {
  return async (call) => {
    const { shell, name, args } = call
    let [on, off, at] = [implied, '', 0]
    while (/^[-+]./.test(args[at] ?? '')) {
      const arg = args[at++] ?? ''
      if (arg === '--') break
      const unknown = [...arg.slice(1)].find((letter) => !letters.includes(letter))
      if (unknown) throw invalidOption(call, arg.charAt(0) + unknown, `[-${letters}] [name[=value] ...]`)
      if (arg[0] === '-') on += arg.slice(1)
      else off += arg.slice(1)
    }
    const changes = name === 'export' && on.includes('n') ? { on: on.replace(/[nx]/g, ''), off: 'x' } : { on, off }
    const operands = args.slice(at)
    if (name === 'local' && !shell.variables.local)
      throw new CommandError(shell.isBash ? 'can only be used in a function' : 'not in a function')
    if (/f/i.test(on)) return declareFunctions(call, operands, changes)
    if (operands.length === 0) return listVariables(call, changes.on)
    if (on.includes('p') && implied === '')
      return forEachOperand(call, operands, (operand) => printVariable(shell, operand))
    const arrays = new Map(call.arrays)
    for (const operand of operands) {
      const isArray = /a/i.test(on + (shell.variables.get(/^\w*/.exec(operand)?.[0] ?? '')?.flags ?? ''))
      if (isArray && !arrays.has(operand) && /^\w+\+?=\(.*\)$/s.test(operand))
        arrays.set(operand, await parseArray(shell, operand))
    }
    const failed = forEachOperand(call, operands, (operand) =>
      tryAssignment(shell, () => declare(call, operand, changes, arrays.get(operand))),
    )
    if (failed && !shell.isBash) throw new Jump('exit', 2)
    return failed
  }
}

/** `declare -a 'name=(a b)'`. */
async function parseArray(shell: Shell, text: string): Promise<ArrayEntry[]> {
  try {
    const value = new Parser(text, shell.parserOptions).assignment()?.value
    return Array.isArray(value) ? await expandArrayItems(shell, value) : []
  } catch (error) {
    throw error instanceof ParseError ? new ShellError(error.message) : error
  }
}

function scopeFor({ shell: { variables }, name: builtin }: Call, name: string, on: string): Scope {
  if (on.includes('g')) return variables.global
  return (builtin === 'export' || builtin === 'readonly' ? undefined : variables.local) ?? variables.scopeOf(name)
}

function declare(call: Call, operand: string, { on, off }: Changes, entries: readonly ArrayEntry[] | undefined): void {
  const { shell } = call
  const { variables } = shell
  const [, given, subscript, plus, text] = operandPattern.exec(operand) ?? []
  if (given === undefined) throw invalidIdentifier(call, operand)
  const isNewLocal = !scopeFor(call, given, on).entries.has(given)
  const name = isNewLocal || (on + off).includes('n') ? given : resolve(shell, { name: given }).name
  const scope = scopeFor(call, name, on)
  const visible = variables.get(name)
  // A local variable hides the outer one but stays exported. In dash it also keeps the value.
  const inherited = {
    value: shell.dialect === 'dash' ? visible?.value : undefined,
    flags: visible?.flags.includes('x') ? 'x' : '',
  }
  const old = scope.entries.get(name) ?? inherited
  if (visible?.flags.includes('r') && (text !== undefined || off.includes('r') || old === inherited)) {
    const problem = `${name}: ${shell.isBash ? 'readonly variable' : 'is read only'}`
    throw shell.isBash && /^(export|readonly)$/.test(call.name) ? new ShellError(problem) : new CommandError(problem)
  }
  if (on.includes('A') && old.flags.includes('a'))
    throw new CommandError(`${name}: cannot convert indexed to associative array`)
  if (on.includes('a') && old.flags.includes('A'))
    throw new CommandError(`${name}: cannot convert associative to indexed array`)
  if (on.includes('n') && text !== undefined && !parseReference(shell, text))
    throw new CommandError(`\`${text}': invalid variable name for name reference`)
  if (on.includes('n') && text === name) throw new CommandError(`${name}: nameref variable self references not allowed`)
  const removed = off + (on.includes('l') ? 'u' : '') + (on.includes('u') ? 'l' : '')
  const added = on.replaceAll('r', '') + (subscript !== undefined && !/a/i.test(on + old.flags) ? 'a' : '')
  const flags = [...attributes]
    .filter((flag) => (old.flags + added).includes(flag) && (!removed.includes(flag) || /a/i.test(flag)))
    .join('')
  const value =
    typeof old.value === 'string' && /a/i.test(flags)
      ? new ShellArray(flags.includes('A'), [['0', old.value]])
      : old.value
  variables.set(name, { value, flags }, scope)
  if (entries) assignArray(shell, name, entries, { append: plus === '+', scope })
  else if (text !== undefined) assign(shell, { name, subscript }, text, { append: plus === '+', scope })
  const result = scope.entries.get(name)
  if (result && on.includes('r') && !result.flags.includes('r'))
    variables.set(name, { ...result, flags: `${result.flags}r` }, scope)
  // `A=1 export A` outlasts the command.
  if (scope.kind === 'command' && call.name === 'export') variables.set(name, result, variables.global)
}

function printVariable(shell: Shell, name: string): void {
  const variable = findVariable(shell, name)
  if (!variable) throw new CommandError(`${name}: not found`)
  shell.print(`${printDeclaration(name, variable)}\n`)
}

/** As `set` without arguments. */
export function printAssignments(shell: Shell): void {
  for (const name of shell.variables.names()) {
    const value = shell.variables.get(name)?.value
    if (typeof value === 'object') shell.print(`${name}=${printArray(value)}\n`)
    else if (value === undefined) continue
    else if (!shell.isBash) shell.print(`${name}=${singleQuote(value)}\n`)
    else shell.print(`${name}=${value && (needsQuotes(value) ? quote(value) : quoteIfNeeded(value))}\n`)
  }
}

function listVariables({ shell, name: builtin }: Call, on: string): number {
  const { variables } = shell
  const names = builtin === 'local' ? [...(variables.local?.entries.keys() ?? [])].sort() : variables.names()
  const wanted = [...attributes].filter((flag) => on.includes(flag))
  if (on === '' && builtin !== 'local') printAssignments(shell)
  else
    for (const name of names) {
      const { value, flags = '' } = variables.get(name) ?? {}
      if (!isIdentifier(name) || !wanted.every((flag) => flags.includes(flag))) continue
      if (shell.isBash) printVariable(shell, name)
      else shell.print(`${builtin} ${name}${typeof value === 'string' ? `=${singleQuote(value)}` : ''}\n`)
    }
  return 0
}

function declareFunctions(call: Call, operands: readonly string[], { on, off }: Changes): number {
  const { shell } = call
  if (on.includes('r')) throw new CommandError(notSupportedPlural('read-only functions'), 2)
  const all = [...shell.functions].filter(([, { isExported }]) => isExported || !on.includes('x')).map(([name]) => name)
  return forEachOperand(call, operands.length > 0 ? operands : all.sort(), (name) => {
    const found = shell.functions.get(name)
    if (!found && call.name === 'export') throw new CommandError(`${name}: not a function`)
    if (!found) return false
    if (operands.length > 0 && (on + off).includes('x'))
      shell.functions.set(name, { ...found, isExported: on.includes('x') })
    else if (!on.includes('F')) shell.print(printFunction(name, found.body))
    else shell.print(`${operands.length > 0 ? '' : `declare -f${found.isExported ? 'x' : ''} `}${name}\n`)
    return true
  })
}

const unset = withOptions('[-f] [-v] [-n] [name ...]', { flags: 'f v n' }, (call, options) => {
  const { shell } = call
  return forEachOperand(call, options.operands, (operand) => {
    const given = options.has('f') ? undefined : parseReference(shell, operand)
    if (!given && options.has('v')) throw invalidIdentifier(call, operand)
    if (!given || (!shell.variables.get(given.name) && !options.has('v') && shell.isBash))
      return void shell.functions.delete(operand)
    const reference = options.has('n') ? given : resolve(shell, given)
    if (shell.variables.get(reference.name)?.flags.includes('r'))
      throw new CommandError(`${reference.name}: cannot unset: readonly variable`)
    return tryAssignment(shell, () => unsetVariable(shell, reference))
  })
})

const evaluateExpressions: Builtin = ({ shell, args }) => {
  if (args.length === 0) throw new CommandError('expression expected')
  try {
    return Number(args.map((expression) => arithmetic(shell, expression)).at(-1) === 0n)
  } catch (error) {
    throw error instanceof ArithmeticError ? new CommandError(error.message) : error
  }
}

export const declarationBuiltins: Builtins = {
  declare: declaration('aAfFgilnprtux'),
  export: declaration('fnp', 'x'),
  let: evaluateExpressions,
  local: declaration('aAilnprtux'),
  readonly: declaration('aAfp', 'r'),
  typeset: declaration('aAfFgilnprtux'),
  unset,
}
