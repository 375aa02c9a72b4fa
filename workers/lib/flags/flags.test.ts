import { describe, expect, it } from 'vitest'
import { getopt } from './getopt.ts'
import { parseLine } from './pflag.ts'

describe('getopt', () => {
  const spec = { flags: 'a|all n|lines= i|in-place=?', harmless: 'q', unsupported: 'z|zero', numeric: 'n' }

  it('parses clusters, aliases and values between operands', () => {
    const options = getopt('x -aqn3 --lines 4 -i.bak y --lines=5 -6 -- -a'.split(' '), spec)
    expect([options.operands, options.all('lines'), options.get('i'), options.has('all')]).toEqual([
      ['x', 'y', '-a'],
      ['3', '4', '5', '6'],
      '.bak',
      true,
    ])
  })

  it('can stop at the first operand', () => {
    expect(getopt(['-a', 'ls', '-l'], { ...spec, stopAtOperand: true }).operands).toEqual(['ls', '-l'])
  })

  it.each([
    ['-x', "invalid option -- 'x'"],
    ['--nope', "unrecognized option '--nope'"],
    ['-n', "option requires an argument -- 'n'"],
    ['--all=1', "option '--all' doesn't allow an argument"],
    ['-az', "option '-z' is not supported"],
  ])('rejects %s', (word, message) => {
    expect(() => getopt([word], spec)).toThrow(message)
  })
})

describe('pflag', () => {
  const table = { count: { type: 'uint', short: 'c' } } as const
  const problem = (message: string) => new Error(message)

  it('accepts the syntax of the flag package on request', () => {
    const { flags, args } = parseLine(['-count=2', 'ls', '-l'], table, problem, {
      interspersed: false,
      singleDash: true,
    })
    expect([flags.int('count'), args]).toEqual([2, ['ls', '-l']])
  })

  it('rejects unknown flags and invalid values', () => {
    expect(() => parseLine(['--nope'], table, problem)).toThrow('unknown flag: --nope')
    expect(() => parseLine(['-c', '-1'], table, problem)).toThrow('strconv.ParseUint: parsing "-1": invalid syntax')
  })
})

it.each([
  ['a,b', ['a', 'b']],
  ['a,,', ['a', '', '']],
  ['"shop, v2"', ['shop, v2']],
  ['a,"b,""c""",d', ['a', 'b,"c"', 'd']],
  ['', []],
])('reads the list flag %s as CSV, as pflag does', (text, values) => {
  const { flags } = parseLine([`--file=${text}`], { file: { type: 'list' } }, (message) => new Error(message))
  expect(flags.all('file')).toEqual(values)
})
