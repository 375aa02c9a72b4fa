// Calls of functions and sourced files.
import { Jump, limitError, limits } from '../state/errors.ts'
import type { Shell, ShellFunction } from '../state/shell.ts'
import { runTrap } from './signals.ts'

/** Bounds recursion through functions, `eval`, `source` and traps. */
export async function withCallDepth(shell: Shell, body: () => Promise<number>): Promise<number> {
  if (shell.callDepth >= limits.callDepth) throw limitError('the nesting of functions', limits.callDepth)
  shell.callDepth++
  try {
    return await body()
  } finally {
    shell.callDepth--
  }
}

/** Runs `body` so that `return` ends it. Undefined `args` leaves the positional parameters alone. */
async function withFrame(
  shell: Shell,
  name: string,
  file: string,
  args: readonly string[] | undefined,
  body: () => Promise<number>,
): Promise<number> {
  const outer = { file: shell.file, frames: shell.frames, line: shell.line, ...(args && { args: shell.args }) }
  shell.frames = [...shell.frames, { name, file: shell.file, line: shell.line }]
  shell.file = file
  shell.args = args ?? shell.args
  try {
    shell.status = await withCallDepth(shell, body).catch((error: unknown) => {
      if (error instanceof Jump && error.kind === 'return') return error.status
      throw error
    })
    await runTrap(shell, 'RETURN')
    return shell.status
  } catch (error) {
    shell.reportFailure(error)
    throw error
  } finally {
    Object.assign(shell, outer)
  }
}

export async function callFunction(
  shell: Shell,
  name: string,
  { body, file }: ShellFunction,
  args: readonly string[],
): Promise<number> {
  const { traps, options, variables, loopDepth } = shell
  const isHidden = ([trap]: [string, string]) =>
    trap === 'ERR' ? !options.has('errtrace') : (trap === 'DEBUG' || trap === 'RETURN') && !options.has('functrace')
  const hidden = [...traps].filter(isHidden)
  for (const [trap] of hidden) traps.delete(trap)
  variables.push('function')
  shell.loopDepth = 0
  try {
    return await withFrame(shell, name, file, args, () => shell.interpreter.runCommand(shell, body))
  } finally {
    shell.loopDepth = loopDepth
    variables.pop()
    for (const [trap, action] of hidden) if (!traps.has(trap)) traps.set(trap, action)
  }
}

export function runFile(shell: Shell, path: string, text: string, args?: readonly string[]): Promise<number> {
  return withFrame(shell, 'source', path, args, () => shell.interpreter.runSource(shell, text))
}
