// Formats syntax errors as cel-go's parser does: unrecognized input, and unexpected tokens.

/** The tokens that can start an operand. */
const operands =
  "{'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}"

/** Translates the parser's error `summary` at `offset`. */
export function syntaxMistakes(expression: string, offset: number, summary: string): readonly Mistake[] {
  const one = (message: string) => [{ message: `Syntax error: ${message}`, offset }]
  if (summary === 'Unexpected token: EOF') return one(`mismatched input '<EOF>' expecting ${operands}`)
  if (summary === 'Expected RPAREN, got EOF') return one("missing ')' at '<EOF>'")
  if (summary === 'Expected COLON, got EOF') return one("mismatched input '<EOF>' expecting ':'")
  if (summary.startsWith('Unexpected character')) return strayMistakes(expression, offset)
  if (summary === 'Unterminated string') {
    const unread = one(`token recognition error at: '${expression.slice(offset)}'`)
    if (!isOperandWanted(expression.slice(0, offset))) return unread
    const end = { message: `Syntax error: mismatched input '<EOF>' expecting ${operands}`, offset: expression.length }
    return [...unread, end]
  }
  return one(summary.charAt(0).toLowerCase() + summary.slice(1))
}

function isOperandWanted(before: string): boolean {
  return /(?:^|[-+*/%<>=!&|?:,([{]|\bin)\s*$/.test(before)
}

/** In `a = 1`, the `=` is unrecognized, and the next token then follows a complete expression. */
function strayMistakes(expression: string, offset: number): readonly Mistake[] {
  const mistakes: Mistake[] = []
  let at = offset
  // The lexer rejects half of `==`, `&&` or `||` only after it has consumed the next character.
  const unread = /^(?:[=&|].?|[;#$@^~\\`])/s.exec(expression.slice(at))?.[0]
  if (unread !== undefined) {
    mistakes.push({ message: `Syntax error: token recognition error at: '${unread}'`, offset: at })
    at += unread.length
    // The expression is valid without the character.
    if (isOperandWanted(expression.slice(0, offset))) return mistakes
  }
  const [next, after] = tokensFrom(expression, at)
  if (next === undefined) return mistakes
  const expected = closingOf(expression.slice(0, offset))
  const isExtra = (after?.text ?? '<EOF>') === expected
  const wanted = expected === '<EOF>' ? expected : `'${expected}'`
  const message = `Syntax error: ${isExtra ? 'extraneous' : 'mismatched'} input '${next.text}' expecting ${wanted}`
  return [...mistakes, { message, offset: next.offset }]
}

const token = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\d[\w.]*|\w+|&&|\|\||[<>!=]=|\S/g

function tokensFrom(expression: string, start: number): readonly { readonly text: string; readonly offset: number }[] {
  return [...expression.slice(start).matchAll(token)].map(({ 0: text, index }) => ({ text, offset: start + index }))
}

const closing: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' }

/** The closing token of the innermost open bracket. */
function closingOf(before: string): string {
  const open: string[] = []
  for (const { text } of tokensFrom(before, 0)) {
    const end = closing[text]
    if (end !== undefined) open.push(end)
    else if (text === open.at(-1)) open.pop()
  }
  return open.at(-1) ?? '<EOF>'
}

/** An error message and its offset in the source. */
export type Mistake = { readonly message: string; readonly offset: number }
