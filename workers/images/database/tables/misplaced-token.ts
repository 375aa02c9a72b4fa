// The grammar is a subset, so a token at which parsing stops may well be valid. These are the ones that no real grammar has.
import type { Tokens } from './tokens.ts'
import { isAtType } from './types.ts'

export function isAtMisplacedToken(tokens: Tokens, verb: string): boolean {
  const [before, { key, kind }] = [tokens.peek(-1).key, tokens.peek()]
  // A comma too many.
  if (before === ',' && (kind === 'end' || key === ',' || key === ')')) return true
  // A missing semicolon.
  if (key === 'create' || ['insert into', 'drop table', 'alter table'].some((one) => tokens.isAt(one))) return true
  if (verb !== 'create table') return false
  // A missing comma, before a key or before the next column. MySQL's LONG VARCHAR and NATIONAL CHAR are types.
  if (key === '(') return tokens.peek(-2).key === 'primary' && before === 'key'
  return tokens.isAtName() && !/^(long|national|nchar)$/.test(key) && isAtType(tokens, 1)
}
