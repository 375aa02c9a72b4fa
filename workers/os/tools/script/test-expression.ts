// The expressions of test(1), which the shell's builtins share.
import type { FileSystem, Stat } from '../../fs/file-system.ts'

/** The message does not include the program name. */
export class TestError extends Error {}

/** Evaluates unary operators that only the caller knows, such as `-t` and `-v`. Undefined for any other. */
export type UnaryHook = (operator: string, operand: string) => boolean | undefined

const statTests: Readonly<Record<string, (stat: Stat, fs: FileSystem) => boolean>> = {
  '-a': () => true,
  '-b': () => false,
  '-c': ({ type }) => type === 'device',
  '-d': ({ type }) => type === 'directory',
  '-e': () => true,
  '-f': ({ type }) => type === 'file',
  '-g': ({ mode }) => (mode & 0o2000) !== 0,
  '-G': ({ gid }, fs) => gid === fs.credentials.gid,
  '-k': ({ mode }) => (mode & 0o1000) !== 0,
  '-O': ({ uid }, fs) => uid === fs.credentials.uid,
  '-p': () => false,
  '-s': ({ size }) => size > 0,
  '-S': () => false,
  '-u': ({ mode }) => (mode & 0o4000) !== 0,
}

/** Undefined if `operator` is not a unary operator. */
export function unaryTest(operator: string, operand: string, fs: FileSystem): boolean | undefined {
  if (operator === '-n' || operator === '-z') return (operand === '') === (operator === '-z')
  if (operator === '-h' || operator === '-L') return fs.tryLstat(operand)?.type === 'symlink'
  if (/^-[rwx]$/.test(operator)) return fs.access(operand, operator.slice(1))
  const test = /^-.$/.test(operator) ? statTests[operator] : undefined
  const stat = test && fs.tryStat(operand)
  return test && stat !== undefined && test(stat, fs)
}

const binaryOperator = /^(==?|!=|<|>|-(eq|ne|[lg][te]|[no]t|ef))$/

/** Undefined if `operator` is not a binary operator. */
export function binaryTest(left: string, operator: string, right: string, fs: FileSystem): boolean | undefined {
  if (!binaryOperator.test(operator)) return undefined
  if (!operator.startsWith('-'))
    return { '<': left < right, '>': left > right, '!=': left !== right }[operator] ?? left === right
  if (/^-(nt|ot|ef)$/.test(operator)) {
    const [a, b] = [fs.tryStat(left), fs.tryStat(right)]
    const [first, second] = [a?.mtimeMs ?? -Infinity, b?.mtimeMs ?? -Infinity]
    return { '-nt': first > second, '-ot': first < second }[operator] ?? (a !== undefined && a.ino === b?.ino)
  }
  const [a, b] = [integerOf(left), integerOf(right)]
  return { '-eq': a === b, '-ne': a !== b, '-lt': a < b, '-le': a <= b, '-gt': a > b }[operator] ?? a >= b
}

function integerOf(text: string): bigint {
  if (!/^\s*[-+]?\d+\s*$/.test(text)) throw new TestError(`${text}: integer expression expected`)
  return BigInt(text.trim())
}

/** `args` excludes the closing bracket. Up to four arguments follow the POSIX rules for their number. */
export function evaluateTest(args: readonly string[], fs: FileSystem, hook?: UnaryHook): boolean {
  const [a = '', b = '', c = ''] = args
  const unary = (operator: string, operand: string) => hook?.(operator, operand) ?? unaryTest(operator, operand, fs)
  if (args.length < 2) return a !== ''
  if (args.length === 3) {
    const result = b === '-a' ? a !== '' && c !== '' : b === '-o' ? a !== '' || c !== '' : binaryTest(a, b, c, fs)
    if (result !== undefined) return result
  }
  if (args.length <= 4 && a === '!') return !evaluateTest(args.slice(1), fs, hook)
  if (args.length === 2) {
    const result = unary(a, b)
    if (result === undefined) throw new TestError(`${a}: unary operator expected`)
    return result
  }
  if (args.length <= 4 && a === '(' && args.at(-1) === ')') return evaluateTest(args.slice(1, -1), fs, hook)
  if (args.length === 3) throw new TestError(`${b}: binary operator expected`)
  let at = 0
  const accept = (word: string): boolean => args[at] === word && ++at > 0
  const primary = (): boolean => {
    if (at >= args.length) throw new TestError('argument expected')
    if (accept('!')) return !primary()
    if (accept('(')) {
      const inner = or()
      if (!accept(')')) throw new TestError("`)' expected")
      return inner
    }
    const [first = '', second, third] = args.slice(at, at + 3)
    const compared = third === undefined ? undefined : binaryTest(first, second ?? '', third, fs)
    const tested = compared ?? (second === undefined ? undefined : unary(first, second))
    at += compared !== undefined ? 3 : tested !== undefined ? 2 : 1
    return tested ?? first !== ''
  }
  const and = (): boolean => {
    let result = primary()
    while (accept('-a')) result = primary() && result
    return result
  }
  const or = (): boolean => {
    let result = and()
    while (accept('-o')) result = and() || result
    return result
  }
  const result = or()
  if (at < args.length) throw new TestError('too many arguments')
  return result
}
