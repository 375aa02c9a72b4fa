// set and shopt.
import { CommandError } from '../state/errors.ts'
import { optionLetters, setOptions, shoptOptions } from '../state/options.ts'
import type { Shell } from '../state/shell.ts'
import { type Builtin, type Builtins, forEachOperand, invalidOption, withOptions } from './builtin.ts'
import { printAssignments } from './declare.ts'

export function changeOption(shell: Shell, name: string, isOn: boolean): void {
  if (isOn) shell.options.add(name)
  else shell.options.delete(name)
}

/** `asCommand` prints the command that restores it. */
function printOption(shell: Shell, name: string, asCommand: boolean): void {
  const isOn = shell.options.has(name)
  const command = setOptions.includes(name) ? `set ${isOn ? '-' : '+'}o` : `shopt ${isOn ? '-s' : '-u'}`
  shell.print(asCommand ? `${command} ${name}\n` : `${name.padEnd(15)}\t${isOn ? 'on' : 'off'}\n`)
}

const set: Builtin = (call) => {
  const { shell } = call
  const args = [...call.args]
  if (args.length === 0) printAssignments(shell)
  while (/^[-+]/.test(args[0] ?? '')) {
    const arg = args.shift() ?? ''
    if (arg === '--') shell.args = []
    if (arg === '--' || arg.length === 1) break
    for (const letter of arg.slice(1)) {
      const name = letter === 'o' ? args.shift() : optionLetters[letter]
      const isKnown =
        name !== undefined && setOptions.includes(name) && (shell.isBash || !/^(braceexpand|functrace)$/.test(name))
      if (isKnown) changeOption(shell, name, arg[0] === '-')
      else if (letter !== 'o')
        throw invalidOption(call, arg.charAt(0) + letter, '[-abefhmnuvxBCEHPT] [-o option-name] [--] [-] [arg ...]')
      else if (name !== undefined)
        throw new CommandError(shell.isBash ? `${name}: invalid option name` : `Illegal option -o ${name}`, 2)
      else for (const option of setOptions) printOption(shell, option, arg[0] === '+')
    }
  }
  if (args.length > 0) shell.args = args
  return 0
}

const shopt = withOptions('[-pqsu] [-o] [optname ...]', { flags: 'o p q s u' }, (call, options) => {
  const { shell } = call
  const { operands } = options
  const known = options.has('o') ? setOptions : shoptOptions
  const mode = options.last('s', 'u')
  if (operands.length === 0)
    for (const name of known)
      if (!mode || shell.options.has(name) === (mode === 's')) printOption(shell, name, options.has('p'))
  return forEachOperand(call, operands, (name) => {
    if (!known.includes(name)) throw new CommandError(`${name}: invalid shell option name`)
    if (mode) return changeOption(shell, name, mode === 's')
    if (!options.has('q')) printOption(shell, name, options.has('p'))
    return shell.options.has(name)
  })
})

export const optionBuiltins: Builtins = { set, shopt }
