// Conditionals and loops.
import { ArithmeticError } from '../expansion/arithmetic.ts'
import { Pattern } from '../expansion/pattern.ts'
import { arithmetic, assign } from '../expansion/variable-access.ts'
import { expandPattern, expandQuoted, expandText, expandWords } from '../expansion/words.ts'
import { CommandError, Jump } from '../state/errors.ts'
import type { Step } from '../state/progress.ts'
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

export async function runIf(shell: Shell, { branches, otherwise }: CommandOf<'if'>, step: Step): Promise<number> {
  // Branch n has its condition at position 2n and its body at 2n + 1.
  const first = step.resumed?.at ?? 0
  for (const [index, { condition, body }] of branches.entries()) {
    step.at = 2 * index
    if (step.at + 1 < first || (step.at >= first && !(await succeeds(shell, condition)))) continue
    step.at++
    return shell.interpreter.runList(shell, body)
  }
  step.at = 2 * branches.length
  return otherwise ? shell.interpreter.runList(shell, otherwise) : 0
}

export async function runCase(shell: Shell, { subject, items }: CommandOf<'case'>, step: Step): Promise<number> {
  const { at: first = 0, words } = step.resumed ?? {}
  if (!words) await trace(shell, () => `case ${subject.raw} in`)
  const text = words?.[0] ?? (await expandText(shell, subject))
  const options = { extglob: shell.options.has('extglob'), ignoreCase: shell.options.has('nocasematch') }
  let status = 0
  let matches = words !== undefined
  for (const [index, { patterns, body, terminator }] of items.entries()) {
    if (index < first) continue
    for (const pattern of patterns) matches ||= new Pattern(await expandPattern(shell, pattern), options).matches(text)
    if (!matches) continue
    step.at = index
    step.words = [text]
    status = await shell.interpreter.runList(shell, body)
    if (terminator === ';;') break
    matches = terminator === ';&'
  }
  return status
}

/** Runs `body` as long as `next` returns true. The step's position is 0 in `next`, and 1 in the body. */
async function loop(shell: Shell, body: List, step: Step, next: () => Promise<boolean>): Promise<number> {
  let status = 0
  let isInBody = step.resumed?.at === 1
  shell.loopDepth++
  try {
    for (;;) {
      try {
        step.at = 0
        if (!isInBody && !(await next())) return status
        isInBody = false
        step.at = 1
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

export function runWhile(
  shell: Shell,
  { type, condition, body }: CommandOf<'while' | 'until'>,
  step: Step,
): Promise<number> {
  return loop(shell, body, step, async () => (await succeeds(shell, condition)) === (type === 'while'))
}

export async function runFor(
  shell: Shell,
  { type, name, words, body }: CommandOf<'for' | 'select'>,
  step: Step,
): Promise<number> {
  if (!isIdentifier(name)) throw new CommandError(`\`${name}': not a valid identifier`)
  const values = step.resumed?.words ?? (words ? await expandWords(shell, words) : shell.args)
  step.words = values
  step.round = step.resumed?.round ?? 0
  return loop(shell, body, step, async () => {
    const index = step.round ?? 0
    const value = type === 'for' ? values[index] : await select(shell, values, index === 0)
    step.round = index + 1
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

export function runArithmeticFor(
  shell: Shell,
  { clauses, body }: CommandOf<'arithmetic-for'>,
  step: Step,
): Promise<number> {
  const [start, condition, increment] = clauses
  const test = async (clause: Word | undefined) => !clause?.raw.trim() || testArithmetic(shell, clause)
  let before = step.resumed?.at === 1 ? increment : start
  return loop(shell, body, step, async () => {
    await test(before)
    before = increment
    return test(condition)
  })
}
