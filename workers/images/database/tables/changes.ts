// INSERT, UPDATE and DELETE. SQLite computes the new values, which are converted to their columns' types and written row by row.

import type { Value } from '#workers/programs/embedded/sqlite.ts'
import { postgresAllows } from '../access.ts'
import type { Table } from '../server.ts'
import {
  allColumns,
  checkReferences,
  checkRequired,
  checkRows,
  duplicateKey,
  type Row,
  violatedIndex,
} from './constraints.ts'
import { gap, SqlError } from './errors.ts'
import { type Scope, storedExpression } from './expressions.ts'
import { areCompatible, converter, type Expression, literal } from './operators.ts'
import type { Column, Index, TableDefinition } from './schema.ts'
import { newScope, parseAlias, parseOutputs, parseSelect, resultOf } from './select.ts'
import type { Statement } from './statement.ts'
import { types } from './types.ts'

/** Undefined stands for DEFAULT. */
type Input = Expression | undefined

export function insert(statement: Statement): Table {
  const { tokens, isPostgres } = statement
  const isIgnoring = !isPostgres && tokens.accept('ignore') !== undefined
  if (!tokens.accept('into') && isPostgres) tokens.unexpected()
  const table = statement.table('insert')
  const named = tokens.isAt('(') ? tokens.tuple(() => statement.column(table)) : undefined
  const serial = named && table.columns.find((one) => one.generated === 'serial' && !named.includes(one))
  if (isPostgres && serial && !postgresAllows(statement.session, 'usage', table.id, table.owner))
    throw new SqlError(`permission denied for sequence ${table.name}_${serial.name}_seq`, '')
  const repeated = named?.find((column, at) => named.indexOf(column) < at)?.name
  if (repeated)
    statement.reject(
      `column "${repeated}" specified more than once`,
      `1110 (42000): Column '${repeated}' specified twice`,
    )
  const query = tokens.isAt('select') ? parseSelect(statement) : undefined
  const tuples = query ? [query.columns] : parseValues(statement)
  const isSkipped = isIgnoring ? () => true : parseConflict(statement, table)
  const returning = parseReturning(scopeOf(statement, table))
  statement.finishParsing()
  const columns = named ?? table.columns
  for (const [at, tuple] of tuples.entries()) {
    if (isPostgres && tuple.length !== tuples[0]?.length)
      throw new SqlError('VALUES lists must all be the same length', '')
    const mayOmit = !named && (isPostgres || tuple.length === 0)
    if (tuple.length > columns.length || (tuple.length < columns.length && !mayOmit))
      throw new SqlError(
        `INSERT has more ${tuple.length > columns.length ? 'expressions than target columns' : 'target columns than expressions'}`,
        `1136 (21S01): Column count doesn't match value count at row ${at + 1}`,
      )
  }
  const inputs = query
    ? statement.query(query.sql).map((row) => query.columns.map((one, at) => ({ ...one, value: row[at] ?? null })))
    : tuples
  // Invalid input fails before any row takes a number from a sequence.
  const given = inputs.map((tuple, at) =>
    table.columns.map((column) => {
      const input = tuple[columns.indexOf(column)]
      return input && assign(statement, column, input, at)
    }),
  )
  const lastRowId = lastRowIdOf(statement, table)
  const sql = `INSERT INTO ${table.id} (${table.columns.map(({ id }) => id)}) VALUES (${table.columns.map(() => '?')}) ${returning.sql}`
  const rows = given.flatMap((values) => {
    const row = table.columns.map((column, at) => completeValue(statement, column, values[at]))
    return write(statement, table, sql, row, isSkipped)
  })
  checkRows(statement, table, lastRowId)
  const duplicates = inputs.length - rows.length
  return {
    ...returning.result('INSERT 0', rows),
    warningCount: duplicates,
    ...((query || inputs.length > 1) && {
      info: `Records: ${inputs.length}  Duplicates: ${duplicates}  Warnings: ${duplicates}`,
    }),
  }
}

export function update(statement: Statement): Table {
  const { tokens, isPostgres } = statement
  const table = statement.table('update')
  const scope = scopeOf(statement, table, parseAlias(statement))
  const changes = new Map<Column, Input>()
  tokens.expect('set')
  do {
    const column = statement.column(table)
    tokens.expect('=')
    scope.used.length = 0
    const input = parseInput(scope)
    if (!isPostgres && [...changes.keys()].some(({ id }) => scope.used.includes(`${table.id}.${id}`)))
      gap('an assignment that reads an earlier one')
    if (changes.has(column)) statement.reject(`multiple assignments to same column "${column.name}"`)
    changes.set(column, input)
  } while (tokens.accept(','))
  if (scope.hasAggregate) gap('an aggregate in UPDATE')
  if (statement.tokens.isAt('where')) statement.requirePrivilege('select', table.name)
  const where = scope.filter('where')
  const returning = parseReturning(scope)
  statement.finishParsing()
  const { columns } = table
  const computed = columns.map((column) => changes.get(column)?.sql ?? 'NULL')
  const matches = statement.query(
    `SELECT rowid, ${allColumns(table)}, ${computed} FROM ${table.id} ${where} ORDER BY rowid`,
  )
  let lastRowId = lastRowIdOf(statement, table)
  const rows = matches.flatMap(([rowId, ...values], number) => {
    const row = columns.map((column, at) => {
      const input = changes.get(column)
      if (input) return assign(statement, column, { ...input, value: values[columns.length + at] ?? null }, number)
      return changes.has(column) ? completeValue(statement, column) : (values[at] ?? null)
    })
    if (!isPostgres && row.every((value, at) => value === values[at])) return []
    for (const [at, column] of columns.entries())
      if (column.onUpdate && !changes.has(column))
        row[at] = assign(statement, column, storedExpression(statement, column.onUpdate))
    // PostgreSQL stores a row's new version after the other rows.
    const sql = `UPDATE ${table.id} SET rowid = ${isPostgres ? ++lastRowId : rowId}, ${columns.map(({ id }) => `${id} = ?`)} WHERE rowid = ${rowId} ${returning.sql}`
    return write(statement, table, sql, row)
  })
  checkRows(statement, table)
  checkReferences(statement, table, 'update')
  return {
    ...returning.result('UPDATE', rows),
    info: `Rows matched: ${matches.length}  Changed: ${rows.length}  Warnings: 0`,
  }
}

export function deleteRows(statement: Statement): Table {
  const table = statement.table('delete')
  const scope = scopeOf(statement, table, parseAlias(statement))
  if (statement.tokens.isAt('where')) statement.requirePrivilege('select', table.name)
  const where = scope.filter('where')
  const returning = parseReturning(scope)
  statement.finishParsing()
  const rows = statement.query(`DELETE FROM ${table.id} ${where} ${returning.sql}`)
  checkReferences(statement, table, 'delete')
  return returning.result('DELETE', rows)
}

/** The given value, or else the column's default. */
export function completeValue(statement: Statement, column: Column, given?: Value): Value {
  const { isPostgres } = statement
  const { generated, lastGenerated = 0 } = column
  if (generated && (isPostgres ? given === undefined : !given)) {
    column.lastGenerated = lastGenerated + 1
    return assign(statement, column, literal(BigInt(column.lastGenerated), types.integer))
  }
  if (generated === 'always') throw new SqlError(`cannot insert a non-DEFAULT value into column "${column.name}"`, '')
  if (generated && !isPostgres) column.lastGenerated = Math.max(lastGenerated, Number(given))
  if (given !== undefined) return given
  if (column.default) return assign(statement, column, storedExpression(statement, column.default))
  if (isPostgres || !column.isRequired) return null
  if (column.type.members) return column.type.members[0] ?? null
  throw new SqlError('', `1364 (HY000): Field '${column.name}' doesn't have a default value`)
}

function assign(statement: Statement, { name, type }: Column, input: Expression, rowIndex = 0): Value {
  if (statement.isPostgres && type.kind !== 'text' && !areCompatible(input.type, type, true))
    gap(`assigning ${input.type.kind} to the ${type.name} column ${name}`)
  const value = input.value === undefined ? statement.query(`SELECT ${input.sql}`)[0]?.[0] : input.value
  return converter(statement, input, type)(value ?? null, `column '${name}' at row ${rowIndex + 1}`)
}

function write(
  statement: Statement,
  table: TableDefinition,
  sql: string,
  row: Row,
  isSkipped?: (index: Index) => boolean,
): Value[][] {
  checkRequired(statement, table, row)
  try {
    return statement.query(sql, row)
  } catch (error) {
    const index = violatedIndex(table, error)
    if (isSkipped?.(index)) return []
    throw duplicateKey(statement, table, index, row)
  }
}

function lastRowIdOf({ query }: Statement, { id }: TableDefinition): bigint {
  return BigInt(query(`SELECT max(rowid) FROM ${id}`)[0]?.[0] ?? 0)
}

function scopeOf(statement: Statement, table: TableDefinition, name = table.name): Scope {
  const scope = newScope(statement)
  scope.sources.push({ name, id: table.id, table })
  return scope
}

function parseInput(scope: Scope): Input {
  return scope.statement.tokens.accept('default') ? undefined : scope.expression()
}

function parseValues(statement: Statement): Input[][] {
  const { tokens, isPostgres } = statement
  if (tokens.expect('values', isPostgres ? 'default values' : 'value') === 'default values') return [[]]
  if (isPostgres && tokens.isAt('( )')) statement.rejectSyntax(1)
  const scope = newScope(statement)
  return tokens.list(() => tokens.tuple(() => parseInput(scope)))
}

/** Returns whether a duplicate in an index is skipped. */
function parseConflict(statement: Statement, table: TableDefinition): (index: Index) => boolean {
  const { tokens } = statement
  if (tokens.isAt('on duplicate')) gap('ON DUPLICATE KEY UPDATE')
  if (!tokens.isPostgres || !tokens.accept('on conflict')) return () => false
  const target = tokens.isAt('(') ? tokens.tuple(() => statement.column(table).id) : undefined
  if (tokens.isAt('do update')) gap('ON CONFLICT DO UPDATE')
  tokens.expect('do nothing')
  return ({ columns }) => !target || columns.every((id) => target.includes(id))
}

/** The SQL always returns rows, so that they can be counted. */
function parseReturning(scope: Scope): { readonly sql: string; result(verb: string, rows: Value[][]): Table } {
  const { statement } = scope
  const outputs = statement.isPostgres && statement.tokens.accept('returning') ? parseOutputs(scope) : []
  return {
    sql: `RETURNING ${[...outputs.map(({ sql }) => sql), 1]}`,
    result: (verb, rows) => ({
      ...resultOf(statement, outputs, outputs[0] ? rows : []),
      tag: `${verb} ${rows.length}`,
      affected: rows.length,
    }),
  }
}
