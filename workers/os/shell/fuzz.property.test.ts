// Any input gives a result or an error message: never an exception, and never a turn that does not end.
import { expect, it } from 'vitest'
import { Random } from '../../simulation/random.ts'
import { caseCount } from '../../simulation/testing/soak.ts'
import type { Dialect, List } from './syntax/ast.ts'
import { Parser } from './syntax/parser.ts'
import { printFunction } from './syntax/printer.ts'
import { ParseError } from './syntax/scanner.ts'
import { shellMachine } from './testing/shell-machine.ts'
import { suites } from './testing/snippets.ts'

const corpus = suites().flatMap(({ name, scripts }) => (name === 'generated' ? scripts.slice(0, 10) : scripts))
const tokens = [
  ..."$( $(( (( )) ( ) { } [[ ]] [ ] \" ' ` \\ $ $' <<E <<< <( >( >& | & && ; ;; ! # * ? @( = += -1 0 99999999999 @ : / % ~ , ..".split(
    ' ',
  ),
  ...'if then fi while do done for in case esac function eval exec local unset set trap read shift return __proto__'
    .split(' ')
    .map((word) => ` ${word} `),
  ...['${', '\n', '\0', '😀', ' '],
]

function mutants(seed: number, count: number): string[] {
  const random = new Random(seed, 'fuzz')
  const pick = (choices: readonly string[]): string => choices[random.below(choices.length)] ?? ''
  return Array.from({ length: count }, () => {
    let script = pick(corpus)
    for (let edits = 1 + random.below(3); edits > 0; edits--) {
      const at = random.below(script.length + 1)
      const inserted = pick([
        pick(tokens),
        pick(tokens),
        '',
        pick(corpus).slice(random.below(40), 40 + random.below(20)),
      ])
      script = script.slice(0, at) + inserted + script.slice(at + random.below(4))
    }
    return script
  })
}

/** Undefined for a syntax error. */
function parse(script: string, dialect: Dialect): List | undefined {
  const parser = new Parser(script, { dialect, hasExtglob: () => true })
  const lines: List[] = []
  try {
    for (let list = parser.next(); list; list = parser.next()) lines.push(list)
    return lines.flat()
  } catch (error) {
    if (error instanceof ParseError) return undefined
    throw new Error(`${dialect} failed on ${JSON.stringify(script)}`, { cause: error })
  }
}

it('parses or rejects mutated scripts', { timeout: 600_000 }, () => {
  const scripts = mutants(1, caseCount({ normal: 5000, soak: 200_000 }))
  for (const dialect of ['bash', 'ash', 'dash'] as const) {
    const accepted = scripts.filter((script) => parse(script, dialect)).length / scripts.length
    expect(accepted).toBeGreaterThan(0.1)
    expect(accepted).toBeLessThan(0.9)
  }
})

it('rejects deep nesting without exhausting the stack or backtracking forever', () => {
  for (const opener of ['$(', '$((', '((', '(', '{ ', '"${a:-', 'a[$(', 'if ', '[[ ( ', 'f() ', '<(', 'a=($('])
    expect(parse(opener.repeat(20_000), 'bash'), opener).toBeUndefined()
  expect(parse(`${'$(( '.repeat(40)}a${') )'.repeat(40)}`, 'bash')).toBeUndefined()
})

it('prints functions that parse to the same text', () => {
  const print = (script: string): string | undefined => {
    const command = parse(script, 'bash')?.[0]?.pipelines[0]?.commands[0]
    return command?.type === 'function' ? printFunction('f', command.body) : undefined
  }
  const printed = corpus.flatMap((script) => print(`f() {\n${script}}`) ?? [])
  expect(printed.length).toBeGreaterThan(300)
  for (const text of printed) expect(print(text)).toBe(text)
})

it('runs mutated scripts without crashing', { timeout: 600_000 }, async () => {
  const count = caseCount({ normal: 1000, soak: 30_000 })
  let { runScript } = shellMachine()
  let finished = 0
  for (const [index, script] of mutants(2, count).entries()) {
    // A mutant may damage the machine.
    if (index % 50 === 0) runScript = shellMachine().runScript
    const { stdout, stderr, status } = await runScript(
      ['bash', 'bash', 'bash', 'ash', 'dash'][index % 5] ?? '',
      script,
      { forMs: 700 },
    )
    expect(stdout + stderr, script).not.toMatch(/program crashed|Error.*\n +at /)
    finished += Number(status !== undefined)
  }
  expect(finished / count).toBeGreaterThan(0.9)
})
