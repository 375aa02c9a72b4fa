// The limits of the YAML reader, which keep its time and memory proportional to the text. docs/limitations.md lists them.
import { CST, Lexer } from 'yaml'

export const yamlLimits = {
  characters: 9_000_000,
  documents: 10_000,
  depth: 100,
  /** Keys, values, punctuation and line breaks. A quoted or block scalar is one token, whatever it contains. */
  tokens: 1_500_000,
  /** Values that aliases repeat, in the whole file. */
  aliasedValues: 200_000,
} as const

export type Excess = { readonly line: number; readonly message: string }

export function overLimit(limit: number, what: string): string {
  return `the file exceeds the limit of ${String(limit).replace(/\B(?=(\d{3})+$)/g, ',')} ${what}`
}

/** The parser recurses into brackets before the depth of a value can be checked. */
const maxBrackets = yamlLimits.depth * 10

/** What must be rejected before parsing. */
export function findExcess(text: string): Excess | undefined {
  if (text.length > yamlLimits.characters) return { line: 1, message: overLimit(yamlLimits.characters, 'characters') }
  if (text.length <= yamlLimits.tokens && text.split(/[[{]/, maxBrackets + 1).length <= maxBrackets) return undefined
  let [tokens, depth, offset] = [0, 0, 0]
  let isScalar = false
  const excess = (message: string): Excess => ({ line: text.slice(0, offset).split('\n').length, message })
  for (const token of new Lexer().lex(text)) {
    // The lexer announces a plain or block scalar, whose text could look like any other token.
    const type: CST.TokenType | null = isScalar ? null : CST.tokenType(token)
    isScalar = type === 'scalar'
    if (isScalar || type === 'doc-mode') continue
    if (type === 'flow-error-end') depth = 0
    else offset += token.length
    if (type === 'flow-map-start' || type === 'flow-seq-start') depth++
    else if (type === 'flow-map-end' || type === 'flow-seq-end') depth = Math.max(0, depth - 1)
    if (depth > maxBrackets) return excess(`exceeded max depth of ${yamlLimits.depth}`)
    if (type !== 'space' && ++tokens > yamlLimits.tokens)
      return excess(overLimit(yamlLimits.tokens, 'tokens (keys, values, punctuation and line breaks)'))
  }
  return undefined
}
