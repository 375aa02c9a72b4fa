// Go's regular expressions: RE2 syntax, linear matching time. The engine is large, so import this from lazy modules only.
import { RE2JS, RE2JSSyntaxException } from 're2js'

export type GoRegExp = RE2JS

/** A compiled pattern, or its syntax error. */
const cache = new Map<string, GoRegExp | string>()
const maxCached = 1000

/** Undefined if the pattern is invalid. */
export function goRegExp(pattern: string): GoRegExp | undefined {
  const result = compile(pattern)
  return typeof result === 'string' ? undefined : result
}

/** The error of regexp.Compile, or undefined if the pattern is valid. */
export function goRegExpError(pattern: string): string | undefined {
  const result = compile(pattern)
  return typeof result === 'string' ? result : undefined
}

function compile(pattern: string): GoRegExp | string {
  let result = cache.get(pattern)
  if (result !== undefined) return result
  try {
    result = RE2JS.compile(pattern)
  } catch (error) {
    if (!(error instanceof RE2JSSyntaxException)) throw error
    result = `error parsing regexp: ${error.getDescription()}: \`${error.getPattern() ?? ''}\``
  }
  if (cache.size >= maxCached) cache.clear()
  cache.set(pattern, result)
  return result
}
