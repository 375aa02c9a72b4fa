// Finds the usual accidents of copying and typing YAML, which kubectl's own errors do not name, and corrects them.
// Only a manifest that has failed is searched.
import { normalizeLines, yamlLines } from '#workers/apimachinery/yaml-lines.ts'
import type { Mistake, MistakeCause } from '#workers/contract/documents.ts'

const oddSpace = /[\u00a0\u2000-\u200a\u202f\u3000]/g
const invisible = /[\u200b\u2060\ufeff]/g

/** Returns the corrected line, `null` to delete it, or `undefined` if it cannot be corrected. */
type Rule = readonly [cause: MistakeCause, test: RegExp, correct: (line: string) => string | null | undefined]

const rules: readonly Rule[] = [
  ['fence', /^\s*(```|~~~)/, () => null],
  ['comment', /^\s*\/\//, (line) => line.replace('//', '#')],
  ['template', /^\s*(- +)*([\w./-]+:\s+)?\{\{/, () => undefined],
  [
    'space',
    /^[^"'#]*[\u00a0\u2000-\u200b\u202f\u2060\u3000\ufeff]/,
    (line) => line.replace(oddSpace, ' ').replace(invisible, ''),
  ],
  ['tab', /^ *\t/, (line) => line.replace(/^[ \t]+/, (indent) => indent.replaceAll('\t', '  '))],
  ['quotes', /(^\s*- +|:\s+|[[,] *)[“‘]/, (line) => line.replace(/[“”]/g, '"').replace(/[‘’]/g, "'")],
  ['colon', /^ *(- +)?[A-Za-z][\w./-]*:(?!\/\/|.*:( |$))\S/, (line) => line.replace(':', ': ')],
]

export function findMistakes(source: string): Mistake[] {
  const lines = yamlLines(normalizeLines(source))
  return lines.flatMap(({ text, type }, index): Mistake[] => {
    const head = text.slice(0, 1024)
    const cause = type === 'structure' ? rules.find(([, test]) => test.test(head))?.[0] : undefined
    if (cause === undefined || (cause === 'colon' && isListOfStrings(text, lines[index + 1]?.text ?? ''))) return []
    let corrected: string | null | undefined = text
    for (const [, test, correct] of rules)
      if (typeof corrected === 'string' && test.test(corrected.slice(0, 1024))) corrected = correct(corrected)
    return [{ cause, line: index + 1, ...(corrected !== undefined && { corrected }) }]
  })
}

/** `- host:80` is a string, unless it is a name or more fields follow. */
function isListOfStrings(line: string, next: string): boolean {
  const dash = /^ *- +(?!name:)/.exec(line)?.[0]
  return dash !== undefined && next.search(/\S/) < dash.length
}
