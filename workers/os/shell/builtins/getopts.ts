// getopts: the option parser for scripts.
import { assign, unsetVariable } from '../expansion/variable-access.ts'
import { isIdentifier } from '../syntax/quoting.ts'
import { type Builtin, invalidIdentifier, usageError } from './builtin.ts'

export const getopts: Builtin = (call) => {
  const { shell } = call
  const [specification, name, ...given] = call.args
  if (specification === undefined || name === undefined)
    throw usageError(call, 'not enough arguments', 'optstring name [arg ...]')
  if (!isIdentifier(name)) throw invalidIdentifier(call, name)
  const args = given.length > 0 ? given : shell.args
  let index = Math.max(1, Number.parseInt(shell.variables.text('OPTIND') ?? '', 10) || 1)
  const word = args[index - 1] ?? ''
  const finish = (option: string, argument: string | undefined, offset = 0): void => {
    assign(shell, name, option)
    assign(shell, 'OPTIND', `${index}`)
    shell.getoptsOffset = offset
    if (argument === undefined) unsetVariable(shell, { name: 'OPTARG' })
    else assign(shell, 'OPTARG', argument)
  }
  if (word === '--' || !/^-./s.test(word)) {
    index += Number(word === '--')
    finish('?', undefined)
    return 1
  }
  const at = shell.getoptsOffset > 0 && shell.getoptsOffset < word.length ? shell.getoptsOffset : 1
  const [letter, rest] = [word.charAt(at), word.slice(at + 1)]
  const isKnown = letter !== ':' && specification.includes(letter)
  const takesValue = isKnown && specification.includes(`${letter}:`)
  const offset = takesValue || rest === '' ? 0 : at + 1
  index += Number(offset === 0)
  const value = takesValue ? rest || args[index - 1] : undefined
  index += Number(value !== undefined && rest === '')
  if (isKnown && (!takesValue || value !== undefined)) finish(letter, value, offset)
  else if (specification.startsWith(':')) finish(isKnown ? ':' : '?', letter, offset)
  else {
    const problem = shell.isBash
      ? `${shell.name}: ${isKnown ? 'option requires an argument' : 'illegal option'} -- ${letter}`
      : isKnown
        ? `No arg for -${letter} option`
        : `Illegal option -${letter}`
    if (shell.variables.text('OPTERR') !== '0') shell.printError(`${problem}\n`)
    finish('?', undefined, offset)
  }
  return 0
}
