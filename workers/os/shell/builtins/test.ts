// test and [.
import { evaluateTest, TestError } from '../../tools/script/test-expression.ts'
import { shellTest } from '../execution/conditions.ts'
import { CommandError } from '../state/errors.ts'
import type { Builtin, Builtins } from './builtin.ts'

const maxArguments = 1000

const test: Builtin = ({ shell, name, args }) => {
  const { dialect } = shell
  if (name === '[' && args.at(-1) !== ']') throw new CommandError(shell.isBash ? "missing `]'" : 'missing ]', 2)
  const operands = name === '[' ? args.slice(0, -1) : args
  if (operands.length > maxArguments) throw new CommandError('too many arguments', 2)
  if (dialect === 'dash' && operands[1] === '==') throw new CommandError(`${operands[0]}: unexpected operator`, 2)
  try {
    return Number(!evaluateTest(operands, shell.fs, (operator, operand) => shellTest(shell, operator, operand)))
  } catch (error) {
    if (!(error instanceof TestError)) throw error
    const messages = {
      bash: error.message,
      ash: error.message
        .replace('integer expression expected', 'bad number')
        .replace(/\w+ operator expected/, 'unknown operand'),
      dash: error.message
        .replace(/^(.*): integer expression expected/s, 'Illegal number: $1')
        .replace(/\w+ operator expected/, 'unexpected operator'),
    }
    throw new CommandError(messages[dialect], 2)
  }
}

export const testBuiltins: Builtins = { '[': test, test }
