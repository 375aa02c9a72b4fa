// Matches names against patterns with `*`, `?` and `[...]`, like fnmatch(3). The time is quadratic at worst.

const classes: Readonly<Record<string, string>> = {
  alnum: 'a-zA-Z0-9',
  alpha: 'a-zA-Z',
  digit: '0-9',
  lower: 'a-z',
  space: '\\s',
  upper: 'A-Z',
  xdigit: '0-9a-fA-F',
}

export function fnmatch(pattern: string, name: string, ignoreCase = false): boolean {
  const chars = [...(ignoreCase ? name.toLowerCase() : name)]
  const tokens = (ignoreCase ? pattern.toLowerCase() : pattern).match(/\[[!^]?\]?(?:\[:\w+:\]|[^\]])*\]|\\?./gsu) ?? []
  let ends = [0]
  for (const token of tokens) {
    const [first] = ends
    if (first === undefined) return false
    if (token === '*') ends = Array.from({ length: chars.length + 1 - first }, (_, at) => first + at)
    else ends = ends.filter((at) => at < chars.length && fits(token, chars[at] ?? '')).map((at) => at + 1)
  }
  return ends.includes(chars.length)
}

function fits(token: string, char: string): boolean {
  if (token === '?') return true
  if (!token.startsWith('[') || token.length < 3) return token.replace(/^\\(?=.)/s, '') === char
  const isNegated = /^\[[!^]/.test(token)
  const items = [...token.slice(isNegated ? 2 : 1, -1).matchAll(/\[:(\w+):\]|(.)(?:-(.))?/gsu)]
  const isListed = items.some(([, name, from = '', to = from]) =>
    name ? Object.hasOwn(classes, name) && new RegExp(`[${classes[name]}]`).test(char) : char >= from && char <= to,
  )
  return isListed !== isNegated
}
