// cd, pwd and the directory stack.
import { notSupportedPlural } from '#workers/apimachinery/not-supported.ts'
import { attempt, ErrnoError } from '../../fs/errno.ts'
import { absolutePath } from '../../fs/path.ts'
import { abbreviateHome } from '../expansion/prompt.ts'
import { assign } from '../expansion/variable-access.ts'
import { CommandError } from '../state/errors.ts'
import type { Shell } from '../state/shell.ts'
import { type Builtins, withOptions } from './builtin.ts'

function changeDirectory(shell: Shell, target: string, isPhysical = shell.options.has('physical')): void {
  const logical = absolutePath(shell.directory, target)
  const direct = attempt(() => shell.fs.chdir(target || '.'))
  const followed =
    isPhysical || (direct instanceof ErrnoError && !target.startsWith('..'))
      ? direct
      : attempt(() => shell.fs.chdir(logical))
  const fs = followed instanceof ErrnoError ? direct : followed
  if (fs instanceof ErrnoError) {
    if (shell.isBash) throw new CommandError(`${target}: ${fs.message}`)
    throw new CommandError(`can't cd to ${target}${shell.dialect === 'ash' ? `: ${fs.message}` : ''}`, 2)
  }
  assign(shell, 'OLDPWD', shell.directory)
  shell.fs = fs
  shell.directory = fs === direct ? fs.cwd : logical
  assign(shell, 'PWD', shell.directory)
}

const cd = withOptions('[-L|-P] [dir]', { flags: 'L P' }, ({ shell }, options) => {
  const [operand, extra] = options.operands
  if (extra !== undefined && shell.isBash) throw new CommandError('too many arguments')
  const variable = operand === undefined ? 'HOME' : operand === '-' ? 'OLDPWD' : undefined
  const target = variable ? shell.variables.text(variable) : operand
  if (target === undefined) throw new CommandError(`${variable} not set`)
  const searched = /^(\/|\.\.?(\/|$))/.test(target) ? [] : (shell.variables.text('CDPATH')?.split(':') ?? [])
  const base = searched.find((directory) => shell.fs.tryStat(`${directory || '.'}/${target}`)?.type === 'directory')
  const mode = options.last('L', 'P')
  changeDirectory(shell, base ? `${base}/${target}` : target, mode && mode === 'P')
  if (operand === '-' || base) shell.print(`${shell.directory}\n`)
  return 0
})

const pwd = withOptions('[-LP]', { flags: 'L P' }, ({ shell }, options) => {
  shell.print(`${options.last('L', 'P') === 'P' ? shell.fs.cwd : shell.directory}\n`)
  return 0
})

function printStack(shell: Shell): number {
  shell.print(`${[shell.directory, ...shell.directoryStack].map((path) => abbreviateHome(shell, path)).join(' ')}\n`)
  return 0
}

function rejectRotation(operand: string | undefined): void {
  if (operand?.startsWith('+')) throw new CommandError(notSupportedPlural(`${operand}: positions in the stack`), 2)
}

const pushd = withOptions('[dir]', { unsupported: 'n' }, ({ shell }, { operands: [operand] }) => {
  const { directory, directoryStack } = shell
  const target = operand ?? directoryStack[0]
  rejectRotation(operand)
  if (target === undefined) throw new CommandError('no other directory')
  changeDirectory(shell, target)
  shell.directoryStack = [directory, ...directoryStack.slice(Number(operand === undefined))]
  return printStack(shell)
})

const popd = withOptions('', { unsupported: 'n' }, ({ shell }, { operands: [operand] }) => {
  const [target, ...rest] = shell.directoryStack
  rejectRotation(operand)
  if (target === undefined) throw new CommandError('directory stack empty')
  changeDirectory(shell, target)
  shell.directoryStack = rest
  return printStack(shell)
})

const dirs = withOptions('[-clpv]', { flags: 'c l p v' }, ({ shell }, options) => {
  rejectRotation(options.operands[0])
  const entries = [shell.directory, ...shell.directoryStack]
    .map((path) => (options.has('l') ? path : abbreviateHome(shell, path)))
    .map((path, index) => (options.has('v') ? `${`${index}`.padStart(2)}  ${path}` : path))
  if (options.has('c')) shell.directoryStack = []
  else shell.print(`${entries.join(options.has('p', 'v') ? '\n' : ' ')}\n`)
  return 0
})

export const directoryBuiltins: Builtins = { cd, dirs, popd, pushd, pwd }
