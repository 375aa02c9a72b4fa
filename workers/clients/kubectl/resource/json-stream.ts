// Splits JSON objects that follow one another, as jq prints them. Like the first stage of yaml.YAMLOrJSONDecoder.
import { jsonFindings } from '#workers/apimachinery/json-findings.ts'

/** The leading JSON objects, then the remaining text. Joined, the parts are the text. */
export function splitJsonStream(text: string, maxParts: number): string[] {
  const parts: string[] = []
  let from = 0
  while (parts.length < maxParts) {
    const to = endOfObject(text, from)
    if (to === undefined || !/^\s*\{/.test(text.slice(to, to + 1000))) break
    if (jsonFindings(text.slice(from, to)).error !== undefined) break
    parts.push(text.slice(from, to))
    from = to
  }
  return [...parts, text.slice(from)]
}

function endOfObject(text: string, from: number): number | undefined {
  let depth = 0
  let isInString = false
  for (let at = from; at < text.length; at++) {
    const char = text.charAt(at)
    if (isInString) {
      if (char === '\\') at++
      else if (char === '"') isInString = false
    } else if (char === '{') depth++
    else if (depth === 0 && char.trim() !== '') return undefined
    else if (char === '"') isInString = true
    else if (char === '}' && --depth === 0) return at + 1
  }
  return undefined
}
