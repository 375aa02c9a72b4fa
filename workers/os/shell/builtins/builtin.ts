// The frame of a builtin command.
import { getopt, OptionError, type OptionSpec, type Options } from '#workers/lib/flags/getopt.ts'
import type { ArrayEntry } from '../expansion/variable-access.ts'
import { CommandError, ShellError } from '../state/errors.ts'
import type { Shell } from '../state/shell.ts'

export type Call = {
  readonly shell: Shell
  readonly name: string
  readonly args: readonly string[]
  /** The expanded items of arguments such as `name=(a b)`, by argument. */
  readonly arrays: ReadonlyMap<string, readonly ArrayEntry[]>
}

/** Returns the exit status. A CommandError is reported with the builtin's name. */
export type Builtin = (call: Call) => Promise<number> | number

export type Builtins = Readonly<Record<string, Builtin>>

export function usageError({ shell, name }: Call, problem: string, usage: string): CommandError {
  return new CommandError(shell.isBash ? `${problem}\n${name}: usage: ${name} ${usage}`.trimEnd() : problem, 2)
}

export function invalidOption(call: Call, option: string, usage: string): CommandError {
  const problem = {
    bash: `${option}: invalid option`,
    ash: `illegal option ${option}`,
    dash: `Illegal option ${option}`,
  }
  return usageError(call, problem[call.shell.dialect], usage)
}

/** A builtin with options. `usage` is its synopsis without the name. */
export function withOptions(
  usage: string,
  flags: OptionSpec,
  run: (call: Call, options: Options) => Promise<number> | number,
): Builtin {
  const spec = { ...flags, stopAtOperand: true }
  return (call) => {
    try {
      return run(call, getopt(call.args, spec))
    } catch (error) {
      if (!(error instanceof OptionError)) throw error
      if (error.message.includes('not supported')) throw new CommandError(error.message, 2)
      if (error.message.includes('requires'))
        throw usageError(call, `${error.option}: option requires an argument`, usage)
      throw invalidOption(call, error.option, usage)
    }
  }
}

/** Runs `action` for each operand, reports those that fail, and returns the exit status. */
export function forEachOperand(
  { shell, name }: Call,
  operands: readonly string[],
  action: (operand: string) => unknown,
): number {
  let status = 0
  for (const operand of operands) {
    try {
      if (action(operand) === false) status = 1
    } catch (error) {
      if (!(error instanceof CommandError)) throw error
      shell.report(`${name}: ${error.message}`)
      status = error.status
    }
  }
  return status
}

/** A failed assignment fails only the builtin that makes it. Returns whether it worked. */
export function tryAssignment(shell: Shell, action: () => void): boolean {
  try {
    action()
    return true
  } catch (error) {
    if (!(error instanceof ShellError) || error.isFatal) throw error
    shell.reportFailure(error)
    return false
  }
}

export function invalidIdentifier({ shell }: Call, text: string): CommandError {
  return new CommandError(shell.isBash ? `\`${text}': not a valid identifier` : `${text}: bad variable name`)
}

export function integerOperand({ shell }: Call, text: string, status = 1): number {
  if (/^\s*[-+]?\d{1,18}\s*$/.test(text)) return Number(text)
  throw new CommandError(shell.isBash ? `${text}: numeric argument required` : `Illegal number: ${text}`, status)
}
