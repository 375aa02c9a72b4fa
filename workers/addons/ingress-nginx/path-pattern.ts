// nginx matches paths with PCRE. RE2 runs most patterns in linear time, and JavaScript's engine those with lookaround.
import { goRegExp } from '../../lib/go-regexp.ts'

type PathPattern = { exec(path: string): ArrayLike<string | null | undefined> | null }

const maxQuantifiers = 6

/** Ignores case. Undefined for a pattern that neither engine can run. */
export function pathPattern(pattern: string): PathPattern | undefined {
  const linear = goRegExp(`(?i)${pattern}`)
  if (linear || mayBacktrackForLong(pattern)) return linear
  try {
    return new RegExp(pattern.replaceAll('(?i)', '').replaceAll('(?P<', '(?<'), 'i')
  } catch {
    return undefined
  }
}

/** PCRE has a match limit, which JavaScript lacks. True for many repetitions, or a repeated group after a choice. */
function mayBacktrackForLong(pattern: string): boolean {
  const plain = pattern.replace(/\\.|\[(?:\\.|[^\]\\])*\]/g, 'x')
  const outer = plain.replace(/\(\?<?[=!][^()]*\)/g, '').replaceAll('(?', '(')
  return (plain.match(/[*+{]/g)?.length ?? 0) > maxQuantifiers || /[*+?|}].*\)[*+{]/.test(outer)
}
