// Builtins that steer a script: exit, return, break, continue, eval, source, exec, shift and trap.
import { parseSignal, signalNames } from '#workers/simulation/signals.ts'
import { attempt, ErrnoError } from '../../fs/errno.ts'
import { runFile } from '../execution/calls.ts'
import { canReplace, replaceWithProgram, runProgram } from '../execution/processes.ts'
import { updateSignalHandlers, waitForInput } from '../execution/signals.ts'
import { CommandError, Jump } from '../state/errors.ts'
import { singleQuote } from '../syntax/quoting.ts'
import {
  type Builtin,
  type Builtins,
  type Call,
  forEachOperand,
  integerOperand,
  usageError,
  withOptions,
} from './builtin.ts'
import { signalTable } from './jobs.ts'

function statusOperand(call: Call, fallback: number): number {
  const { shell, name, args } = call
  const [text] = args[0] === '--' ? args.slice(1) : args
  try {
    return text === undefined ? fallback : integerOperand(call, text) & 255
  } catch (error) {
    if (!(error instanceof CommandError)) throw error
    shell.report(`${name}: ${error.message}`)
    return 2
  }
}

const exit: Builtin = (call) => {
  throw new Jump('exit', statusOperand(call, call.shell.trapStatus ?? call.shell.status))
}

const leaveFunction: Builtin = (call) => {
  const { shell } = call
  if (shell.frames.length === 0 && shell.isBash)
    throw new CommandError("can only `return' from a function or sourced script", 2)
  throw new Jump('return', statusOperand(call, shell.status))
}

function leaveLoop(kind: 'break' | 'continue'): Builtin {
  return (call) => {
    const { shell, args } = call
    if (shell.loopDepth === 0 && !shell.isBash) return 0
    if (shell.loopDepth === 0) throw new CommandError("only meaningful in a `for', `while', or `until' loop", 0)
    const levels = integerOperand(call, args[0] ?? '1')
    if (levels > 0) throw new Jump(kind, 0, Math.min(levels, shell.loopDepth))
    shell.report(`${kind}: ${levels}: loop count out of range`)
    throw new Jump('break', 1, shell.loopDepth)
  }
}

const evaluate = withOptions('[arg ...]', {}, async ({ shell }, { operands }) => {
  shell.substitutionDepth++
  try {
    return await shell.interpreter.runSource(shell, operands.join(' '), { firstLine: shell.line, origin: 'eval' })
  } finally {
    shell.substitutionDepth--
  }
})

const source = withOptions('filename [arguments]', {}, async (call, { operands: [name, ...args] }) => {
  const { shell } = call
  const { fs } = shell
  if (name === undefined) throw usageError(call, 'filename argument required', 'filename [arguments]')
  const directories = name.includes('/') ? [] : (shell.variables.text('PATH') ?? '').split(':')
  const found = directories
    .map((directory) => `${directory || '.'}/${name}`)
    .find((path) => fs.tryStat(path)?.type === 'file')
  if (!found && !name.includes('/') && shell.dialect === 'dash') throw new CommandError(`${name}: not found`)
  const path = found ?? name
  const input = path === '/dev/stdin' ? shell.files.get(0)?.input : undefined
  if (input) await waitForInput(shell, input, () => false)
  const text = input?.take() ?? attempt(() => fs.readFile(path))
  if (!(text instanceof ErrnoError)) {
    if (text.startsWith('\x7fELF')) throw new CommandError(`${path}: cannot execute binary file`, 126)
    return runFile(shell, path, text, args.length > 0 ? args : undefined)
  }
  if (shell.dialect === 'ash') throw new CommandError(`can't open '${name}': ${text.message}`)
  if (!shell.isBash)
    throw new CommandError(`cannot open ${name}: ${text.code === 'ENOENT' ? 'No such file' : text.message}`)
  if (text.code === 'EISDIR') throw new CommandError(`${name}: is a directory`)
  shell.report(`${name}: ${text.message}`)
  return 1
})

const exec = withOptions(
  '[command [argument ...]] [redirection ...]',
  { unsupported: 'a= c l' },
  async ({ shell }, { operands }) => {
    const [name] = operands
    if (name === undefined) return 0
    try {
      if (canReplace(shell, name)) return await replaceWithProgram(shell, operands)
      const status = await runProgram(shell, operands)
      shell.traps.delete('EXIT')
      throw new Jump('exit', status)
    } catch (error) {
      if (!(error instanceof CommandError)) throw error
      shell.report(error.message.endsWith('not found') ? `exec: ${name}: not found` : error.message)
      if (shell.isPrompting) return error.status
      throw new Jump('exit', error.status)
    }
  },
)

const shift: Builtin = (call) => {
  const { shell, args } = call
  const count = integerOperand(call, args[0] ?? '1')
  if (count < 0) throw new CommandError(`${count}: shift count out of range`)
  if (count > shell.args.length && shell.dialect === 'dash') throw new CommandError("can't shift that many")
  if (count > shell.args.length) return 1
  shell.args = shell.args.slice(count)
  return 0
}

const trapNames = ['EXIT', ...signalNames, 'DEBUG', 'ERR', 'RETURN']

function trapName({ shell }: Call, text: string): string {
  const name = text === '0' ? 'EXIT' : (parseSignal(text) ?? text.toUpperCase())
  const isBashOnly =
    /^(DEBUG|RETURN)$/.test(name) || (shell.dialect === 'dash' && (name === 'ERR' || /^SIG/i.test(text)))
  if (trapNames.includes(name) && (shell.isBash || !isBashOnly)) return name
  throw new CommandError(`${text}: ${shell.dialect === 'dash' ? 'bad trap' : 'invalid signal specification'}`)
}

const trap = withOptions('[-lp] [[arg] signal_spec ...]', { flags: 'l p' }, (call, options) => {
  const { shell } = call
  const { operands } = options
  const [action = '-'] = operands
  if (options.has('l')) {
    shell.print(signalTable())
    return 0
  }
  if (options.has('p') || operands.length === 0)
    return forEachOperand(
      call,
      operands.length > 0 ? operands : trapNames.filter((name) => shell.traps.has(name)),
      (text) => {
        const name = trapName(call, text)
        const set = shell.traps.get(name)
        if (set !== undefined)
          shell.print(`trap -- ${singleQuote(set)} ${shell.isBash && signalNames.includes(name) ? 'SIG' : ''}${name}\n`)
      },
    )
  const hasAction = operands.length > 1 && !/^\d+$/.test(action)
  return forEachOperand(call, operands.slice(Number(hasAction)), (text) => {
    const name = trapName(call, text)
    if (hasAction && action !== '-') shell.traps.set(name, action)
    else shell.traps.delete(name)
    updateSignalHandlers(shell, name === 'EXIT' ? undefined : [name])
  })
})

const caller: Builtin = (call) => {
  const { shell, args } = call
  const depth = integerOperand(call, args[0] ?? '0')
  const [frame, outer] = [shell.frames.at(-1 - depth), shell.frames.at(-2 - depth)]
  if (frame) shell.print(`${frame.line} ${args.length > 0 ? `${outer?.name ?? 'main'} ` : ''}${frame.file || 'NULL'}\n`)
  return Number(!frame)
}

export const controlBuiltins: Builtins = {
  ':': () => 0,
  true: () => 0,
  false: () => 1,
  '.': source,
  break: leaveLoop('break'),
  caller,
  continue: leaveLoop('continue'),
  eval: evaluate,
  exec,
  exit,
  logout: exit,
  return: leaveFunction,
  shift,
  source,
  trap,
}
