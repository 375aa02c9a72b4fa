// The column types of both dialects.
import { gap } from './errors.ts'
import type { Tokens } from './tokens.ts'

/** `unknown` is a string literal or NULL, which takes the type that its place requires. */
export type Kind =
  'integer' | 'decimal' | 'float' | 'boolean' | 'text' | 'date' | 'timestamp' | 'uuid' | 'json' | 'unknown'

export type Type = {
  readonly kind: Kind
  /** As `\d` and DESCRIBE show it. */
  readonly name: string
  /** The bits of an integer, the digits of a decimal or float, or the characters of a text. */
  readonly size?: number | undefined
  /** The digits after the point, also of seconds. */
  readonly scale?: number | undefined
  /** The members of MySQL's ENUM. */
  readonly members?: readonly string[]
}

export const types = {
  integer: { kind: 'integer', name: 'bigint', size: 64 },
  decimal: { kind: 'decimal', name: 'numeric' },
  float: { kind: 'float', name: 'double precision' },
  boolean: { kind: 'boolean', name: 'boolean' },
  text: { kind: 'text', name: 'text' },
  date: { kind: 'date', name: 'date' },
  timestamp: { kind: 'timestamp', name: 'timestamp with time zone' },
  uuid: { kind: 'uuid', name: 'uuid' },
  unknown: { kind: 'unknown', name: 'unknown' },
} as const satisfies Partial<Record<Kind, Type>>

/** The first spelling is the canonical one. */
type Definition = readonly [spellings: string, kind: Kind, size?: number]

const postgresTypes: readonly Definition[] = [
  ['smallint|int2|smallserial', 'integer', 16],
  ['integer|int|int4|serial', 'integer', 32],
  ['bigint|int8|bigserial', 'integer', 64],
  ['numeric|decimal', 'decimal'],
  ['double precision|float8|float', 'float'],
  ['real|float4', 'float', 7],
  ['boolean|bool', 'boolean'],
  ['character varying|varchar', 'text'],
  ['character|char', 'text', 1],
  ['timestamp with time zone|timestamptz', 'timestamp'],
  ['timestamp without time zone|timestamp', 'timestamp'],
  ['jsonb', 'json'],
  ...(['text', 'date', 'uuid', 'json'] as const).map((name): Definition => [name, name]),
]

const mysqlTypes: readonly Definition[] = [
  ['tinyint(1)|boolean|bool|tinyint ( 1 )', 'integer', 8],
  ['tinyint', 'integer', 8],
  ['smallint', 'integer', 16],
  ['mediumint', 'integer', 24],
  ['int|integer', 'integer', 32],
  ['bigint unsigned|serial|unsigned', 'integer', 64],
  ['bigint|signed', 'integer', 64],
  ['decimal|numeric', 'decimal', 10],
  ['double|real', 'float'],
  ['float', 'float', 6],
  ['char', 'text', 1],
  ['datetime', 'timestamp'],
  ...['varchar', 'tinytext', 'mediumtext', 'longtext'].map((name): Definition => [name, 'text']),
  ...(['text', 'date', 'timestamp', 'json'] as const).map((name): Definition => [name, name]),
]

export function parseType(tokens: Tokens): Type {
  const { isPostgres } = tokens
  if (!isPostgres && tokens.accept('enum')) {
    const members = tokens.tuple(() => tokens.take('string'))
    return { kind: 'text', name: `enum(${members.map((one) => `'${one}'`)})`, members }
  }
  const [spellings, kind, defaultSize] =
    (isPostgres ? postgresTypes : mysqlTypes).find(([all]) => tokens.accept(...all.split('|'))) ??
    (tokens.isAtName() ? gap(`the type ${tokens.peek().value}`) : tokens.unexpected())
  const [name = ''] = spellings.split('|')
  const takesSize = /char/.test(name) || /decimal|timestamp/.test(kind) || (kind === 'integer' && !isPostgres)
  const given = takesSize && tokens.isAt('(') ? tokens.tuple(() => Number.parseInt(tokens.take('number'), 10)) : []
  const [size = defaultSize, scale = 0] = given
  if (scale > 30 || (size ?? 0) > 65_535) gap(`the type ${name}(${given})`)
  if (name === 'varchar' && size === undefined) gap('VARCHAR without a length')
  if (kind === 'integer' || kind === 'float')
    return { kind, name: !isPostgres && tokens.accept('unsigned') ? `${name} unsigned` : name, size: defaultSize }
  if (size === undefined) return { kind, name }
  if (kind === 'timestamp') return { kind, name: name.replace(/^\w+/, `$&(${size})`), scale: size }
  return kind === 'decimal'
    ? { kind, name: `${name}(${size},${scale})`, size, scale }
    : { kind, name: `${name}(${size})`, size }
}

/** SIGNED, UNSIGNED and SERIAL are also attributes of a MySQL column. */
export function isAtType(tokens: Tokens, offset: number): boolean {
  const { key } = tokens.peek(offset)
  if (!tokens.isPostgres && /signed|serial/.test(key)) return false
  return (tokens.isPostgres ? postgresTypes : mysqlTypes).some(([all]) => all.split('|').includes(key))
}

export function isNumeric({ kind }: Type): boolean {
  return kind === 'integer' || kind === 'decimal' || kind === 'float'
}

export function isTemporal({ kind }: Type): boolean {
  return kind === 'date' || kind === 'timestamp'
}

/** Undefined for a number that has as many decimal places as it needs. */
export function scaleOf({ kind, scale }: Type): number | undefined {
  return kind === 'decimal' || kind === 'float' ? scale : 0
}
