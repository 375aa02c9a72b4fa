// Conditionals and loops.
import { ArithmeticError } from '../expansion/arithmetic.ts'
import { Pattern } from '../expansion/pattern.ts'
import { arithmetic, assign } from '../expansion/variable-access.ts'
import { expandPattern, expandQuoted, expandText, expandWords } from '../expansion/words.ts'
import { CommandError, Jump } from '../state/errors.ts'
import type { Shell } from '../state/shell.ts'
import type { CommandOf, List, Word } from '../syntax/ast.ts'
import { isIdentifier } from '../syntax/quoting.ts'
import { pace, readLine } from './signals.ts'
import { trace } from './trace.ts'

/** Runs something whose failure is tested, so that it triggers neither errexit nor the ERR trap. */
export async function tested(shell: Shell, body: () => Promise<number>): Promise<number> {
  shell.conditionDepth++
  try {
    return await body()
  } finally {
    shell.conditionDepth--
  }
}

async function succeeds(shell: Shell, list: List): Promise<boolean> {
  return (await tested(shell, () => shell.interpreter.runList(shell, list))) === 0
}

export async function runIf(shell: Shell, { branches, otherwise }: CommandOf<'if'>): Promise<number> {
  for (const { condition, body } of branches)
    if (await succeeds(shell, condition)) return shell.interpreter.runList(shell, body)
  return otherwise ? shell.interpreter.runList(shell, otherwise) : 0
}

export async function runCase(shell: Shell, { subject, items }: CommandOf<'case'>): Promise<number> {
  await trace(shell, () => `case ${subject.raw} in`)
  const text = await expandText(shell, subject)
  const options = { extglob: shell.options.has('extglob'), ignoreCase: shell.options.has('nocasematch') }
  let status = 0
  let matches = false
  for (const { patterns, body, terminator } of items) {
    for (const pattern of patterns) matches ||= new Pattern(await expandPattern(shell, pattern), options).matches(text)
    if (!matches) continue
    status = await shell.interpreter.runList(shell, body)
    if (terminator === ';;') break
    matches = terminator === ';&'
  }
  return status
}

/** Runs `body` as long as `next` returns true. */
async function loop(shell: Shell, body: List, next: () => Promise<boolean>): Promise<number> {
  let status = 0
  shell.loopDepth++
  try {
    for (;;) {
      try {
        if (!(await next())) return status
        status = await shell.interpreter.runList(shell, body)
      } catch (error) {
        if (!(error instanceof Jump) || (error.kind !== 'break' && error.kind !== 'continue') || --error.levels > 0)
          throw error
        status = shell.status = error.status
        if (error.kind === 'break') return status
      }
    }
  } finally {
    shell.loopDepth--
  }
}

export function runWhile(shell: Shell, { type, condition, body }: CommandOf<'while' | 'until'>): Promise<number> {
  return loop(shell, body, async () => (await succeeds(shell, condition)) === (type === 'while'))
}

export async function runFor(shell: Shell, { type, name, words, body }: CommandOf<'for' | 'select'>): Promise<number> {
  if (!isIdentifier(name)) throw new CommandError(`\`${name}': not a valid identifier`)
  const values = words ? await expandWords(shell, words) : shell.args
  let index = 0
  return loop(shell, body, async () => {
    const value = type === 'for' ? values[index] : await select(shell, values, index === 0)
    index++
    if (value === undefined) return false
    await trace(shell, () => `${type} ${name} in ${words?.map(({ raw }) => raw).join(' ') ?? '"$@"'}`)
    const variable = shell.variables.get(name)
    if (variable?.flags.includes('n')) shell.variables.set(name, { ...variable, value })
    else assign(shell, name, value)
    return true
  })
}

/** Undefined at the end of input; empty for an answer that is not on the menu. */
async function select(shell: Shell, values: readonly string[], showsMenu: boolean): Promise<string | undefined> {
  const input = shell.files.get(0)?.input
  for (let isShown = showsMenu; input && values.length > 0; isShown = true) {
    if (isShown) shell.printError(values.map((value, index) => `${index + 1}) ${value}\n`).join(''))
    shell.printError(shell.variables.text('PS3') ?? '#? ')
    const answer = (await readLine(shell, input))?.trim()
    if (answer === undefined) break
    assign(shell, 'REPLY', answer)
    if (answer !== '') return values[Number(answer) - 1] ?? ''
    await pace(shell)
  }
  return undefined
}

/** Whether an expression of `((…))` is not 0. */
export async function testArithmetic(shell: Shell, expression: Word): Promise<boolean> {
  const text = await expandQuoted(shell, expression.parts)
  await trace(shell, () => `(( ${text} ))`)
  try {
    return arithmetic(shell, text) !== 0n
  } catch (error) {
    throw error instanceof ArithmeticError ? new CommandError(`((: ${error.message}`) : error
  }
}

export function runArithmeticFor(shell: Shell, { clauses, body }: CommandOf<'arithmetic-for'>): Promise<number> {
  const [start, condition, step] = clauses
  const test = async (clause: Word | undefined) => !clause?.raw.trim() || testArithmetic(shell, clause)
  let before = start
  return loop(shell, body, async () => {
    await test(before)
    before = step
    return test(condition)
  })
}
