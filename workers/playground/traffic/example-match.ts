const token =
  /\[\^?\]?(?:\\.|\[:\w+:\]|[^\]\\])*\]|\(\?[a-zA-Z-]+\)|\((?:\?(?:P?<\w+>|<?[=!]|[a-zA-Z-]*:))?|(?:[*+?]|\{\d+(?:,\d*)?\})\??|\\.|./gs
const candidates = [...'a1A-_.~/bcdefghijklmnopqrstuvwxyz023456789BCDEFGHIJKLMNOPQRSTUVWXYZ']
const posixClasses: Readonly<Record<string, string>> = { digit: '0-9', upper: 'A-Z' }

/**
 * A short text that a regular expression matches: the first of each alternative, and the fewest repetitions.
 * `/shop(/|$)(.*)` gives `/shop/`, and `/v[0-9]+/items` gives `/v1/items`.
 */
export function exampleMatch(pattern: string): string {
  const tokens = pattern.match(token) ?? []
  let next = 0
  const group = (): string => {
    const parts: string[] = []
    let first: string | undefined
    for (let text = tokens[next++]; text !== undefined && text !== ')'; text = tokens[next++]) {
      if (text === '|') first ??= parts.join('')
      else if (/^([*+?]|\{\d)/.test(text)) parts.push((parts.pop() ?? '').repeat(minRepetitions(text)))
      else if (text.startsWith('(') && !text.endsWith(')')) {
        const inner = group()
        parts.push(/[=!]$/.test(text) ? '' : inner)
      } else parts.push(atom(text, /^[+{]/.test(tokens[next] ?? '')))
    }
    return first ?? parts.join('')
  }
  return group()
}

function minRepetitions(quantifier: string): number {
  return quantifier.startsWith('+') ? 1 : Math.min(100, Number(/\d+/.exec(quantifier)?.[0] ?? 0))
}

/** A single dot is usually meant literally, as in `/v1.0`. */
function atom(text: string, isRepeated: boolean): string {
  if (text === '.') return isRepeated ? 'a' : '.'
  if (/^([$^]|\\[AbBz]|\(.*)$/.test(text)) return ''
  if (!/^(\[.|\\[dDsSwW])/.test(text)) return text.slice(-1)
  try {
    const characters = new RegExp(text.replace(/\[:(\w+):\]/g, (_, name: string) => posixClasses[name] ?? 'a-z'))
    return candidates.find((one) => characters.test(one)) ?? ''
  } catch {
    return ''
  }
}
