// Rewrites CEL object constructors, such as `Object.spec{replicas: 3}` or `JSONPatch{op: "add", …}`, as map literals,
// because the interpreter supports only those. Type names are dropped, and field names become strings.

/** `Object{spec: Object.spec{replicas: 3}}` as `{"spec": {"replicas": 3}}`. */
export function objectExpression(expression: string): string {
  const out: string[] = []
  /** For each open bracket, whether it contains field names. */
  const open: boolean[] = []
  let isNameNext = false
  for (const [token] of expression.matchAll(tokens)) {
    if (typed.test(token)) {
      out.push('{')
      open.push(true)
      isNameNext = true
      continue
    }
    if (isNameNext && name.test(token)) out.push(JSON.stringify(token))
    else out.push(token)
    // The name of an optional field follows its `?`.
    if (token === '?' || /^\s+$/.test(token)) continue
    if (token === '{' || token === '(' || token === '[') open.push(false)
    else if (token === '}' || token === ')' || token === ']') open.pop()
    isNameNext = token === ',' && open.at(-1) === true
  }
  return out.join('').replaceAll('jsonpatch.escapeKey(', 'jsonpatchEscapeKey(')
}

/** String literals, the head of an object constructor, identifiers, whitespace, and any other single character. */
const tokens = new RegExp(
  [
    String.raw`[rR]?"""[\s\S]*?"""|[rR]?'''[\s\S]*?'''`,
    String.raw`"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'`,
    String.raw`(?:Object(?:\.\w+)*|JSONPatch)\s*\{`,
    String.raw`[A-Za-z_]\w*|\s+|[\s\S]`,
  ].join('|'),
  'g',
)
const typed = /^(?:Object(?:\.\w+)*|JSONPatch)\s*\{$/
const name = /^[A-Za-z_]\w*$/
