// SELECT.
import type { Value } from '#workers/programs/embedded/sqlite.ts'
import type { Table } from '../server.ts'
import { gap } from './errors.ts'
import { type Query, Scope } from './expressions.ts'
import { collated, type Expression, literal } from './operators.ts'
import { primaryKey, type TableDefinition } from './schema.ts'
import type { Statement } from './statement.ts'
import { isNumeric, types } from './types.ts'
import { formatValue } from './values.ts'

/** `uses` are the columns that it reads outside of aggregates. */
type Item = Expression & { readonly text: string; readonly uses: readonly string[] }

export function select(statement: Statement): Table {
  const { sql, columns } = parseSelect(statement)
  statement.finishParsing()
  return resultOf(statement, columns, statement.query(sql))
}

export function resultOf({ isPostgres }: Statement, columns: readonly Expression[], rows: readonly Value[][]): Table {
  return {
    columns: columns.map(({ name }) => name ?? '?column?'),
    numeric: columns.map(({ type }) => isNumeric(type) || (type.kind === 'boolean' && !isPostgres)),
    nullable: columns.map(({ isNullable }) => isNullable === true),
    rows: rows.map((row) => columns.map(({ type }, at) => formatValue(row[at] ?? null, type, isPostgres))),
  }
}

export function newScope(statement: Statement, outer?: Scope): Scope {
  return new Scope(statement, (scope) => parseSelect(statement, scope), outer)
}

export function parseSelect(statement: Statement, outer?: Scope): Query {
  const { tokens, isPostgres } = statement
  const scope = newScope(statement, outer)
  tokens.expect('select')
  const distinct = tokens.accept('distinct') ?? ''
  // The select list needs the tables that follow it.
  const listStart = tokens.index
  tokens.skipTo('from', 'union', 'distinct')
  const from = tokens.accept('from') && (!isPostgres && tokens.accept('dual') ? ' ' : parseFrom(scope))
  const fromEnd = tokens.index
  tokens.index = listStart
  const columns = parseOutputs(scope)
  if (from && tokens.expect('from')) tokens.index = fromEnd
  const where = scope.filter('where')
  if (!isPostgres) scope.outputs = columns
  scope.clause = 'group statement'
  const groups = tokens.accept('group by') ? tokens.list(() => parseKey(scope, columns)) : []
  const having = parseItem(scope, () => ({ sql: scope.filter('having'), type: types.boolean }))
  scope.clause = 'order clause'
  const order = tokens.accept('order by') ? tokens.list(() => parseOrder(scope, columns)) : []
  const isGrouped = scope.hasAggregate || groups.length > 0
  if (tokens.isAt('over')) gap('a window function')
  if (isGrouped) checkGrouping(scope, groups, [...columns, having, ...order])
  if (distinct) checkDistinctOrder(statement, columns, order)
  // The real servers usually return rows in the order of their storage.
  const stored = scope.sources.flatMap(({ id, table }) =>
    ((!isPostgres && primaryKey(table)) || ['rowid']).map((key) => `${id}.${key}`),
  )
  const keys = order.length > 0 || isGrouped || distinct ? order.map(({ sql }) => sql) : stored
  const clauses = [
    from,
    where,
    groups[0] && `GROUP BY ${groups.map(collated)}`,
    having.sql,
    keys[0] && `ORDER BY ${keys}`,
    parseLimit(statement),
  ]
  return {
    sql: `SELECT ${distinct} ${columns.map((one, at) => `${collated(one)} AS r${at}`)} ${clauses.join(' ')}`,
    columns,
  }
}

/** A select list, or that of RETURNING. */
export function parseOutputs(scope: Scope): Item[] {
  const { tokens, isPostgres } = scope.statement
  scope.clause = 'field list'
  const parseOutput = (): Item[] => {
    const qualifier = tokens.peek(1).key === '.' && tokens.peek(2).key === '*' ? tokens.name() : undefined
    const sources = scope.sources.filter(({ name }) => name === (qualifier ?? name))
    if (sources[0] && tokens.accept('*', '. *'))
      return sources.flatMap(({ id, table }) =>
        table.columns.map(({ id: column, name, type, isRequired }) => {
          const sql = `${id}.${column}`
          return { sql, name, type, isNullable: !isRequired, text: name, uses: [sql] }
        }),
      )
    if (tokens.accept('*')) {
      if (tokens.isAtName()) throw scope.statement.syntaxError(0)
      tokens.index--
    }
    const item = parseItem(scope, () => scope.expression())
    if (tokens.isAt('over')) gap('a window function')
    if (tokens.accept('as') || tokens.isAtName())
      return [{ ...item, name: !isPostgres && tokens.peek().kind === 'string' ? tokens.take('string') : tokens.name() }]
    return [
      isPostgres || item.sql === item.uses[0] ? item : { ...item, name: item.text.replace(/^(['"])([^'"]*)\1$/, '$2') },
    ]
  }
  return tokens.list(parseOutput).flat()
}

export function parseAlias({ tokens }: Statement): string | undefined {
  return tokens.accept('as') || tokens.isAtName() ? tokens.name() : undefined
}

function parseFrom(scope: Scope): string {
  const { statement } = scope
  const { tokens, isPostgres } = statement
  const joins = [
    ',',
    'join',
    'inner join',
    'cross join',
    ...['left', 'right', 'full'].flatMap((side) => [`${side} join`, `${side} outer join`]),
  ]
  let sql = `FROM ${parseSource(scope)}`
  for (let join = tokens.accept(...joins); join; join = tokens.accept(...joins)) {
    if (!isPostgres && join.startsWith('full')) statement.rejectSyntax(-join.split(' ').length)
    const source = parseSource(scope)
    const isCross = join === ',' || join === 'cross join'
    // In MySQL, an inner join and a cross join are the same.
    const isOptional = !isPostgres && /^(inner |cross )?join/.test(join)
    if (!isOptional && tokens.isAt('on') === isCross) statement.rejectSyntax()
    sql += ` ${join} ${source} ${scope.filter('on')}`
  }
  return sql
}

function parseSource(scope: Scope): string {
  const { statement, sources } = scope
  const { tokens } = statement
  const id = `s${tokens.index}`
  if (tokens.isPostgres && tokens.accept('generate_series')) return parseSeries(scope, id)
  if (tokens.isAt('(')) gap('a subquery in FROM')
  if (tokens.peek(1).key === '(') gap(`the function ${tokens.peek().key}()`)
  const table = statement.table('select')
  const name = parseAlias(statement) ?? table.name
  if (sources.some((one) => one.name === name))
    statement.reject(`table name "${name}" specified more than once`, `1066 (42000): Not unique table/alias: '${name}'`)
  sources.push({ name, id, table })
  return `${table.id} AS ${id}`
}

function parseSeries(scope: Scope, id: string): string {
  const { tokens } = scope.statement
  const [first, last, step] = tokens.tuple(() => scope.expression())
  if (typeof first?.value !== 'bigint' || typeof last?.value !== 'bigint' || step) gap('this form of generate_series()')
  const name = parseAlias(scope.statement) ?? 'generate_series'
  const column = {
    id: 'rowid',
    name: tokens.isAt('(') ? tokens.enclosed(() => tokens.name()) : name,
    type: types.integer,
  }
  const table: TableDefinition = { id, name, owner: '', columns: [column], indexes: [], checks: [], foreignKeys: [] }
  scope.sources.push({ name, id, table })
  return `(WITH RECURSIVE s(n) AS (SELECT ${first.sql} UNION ALL SELECT n + 1 FROM s WHERE n < ${last.sql}) SELECT n AS rowid FROM s WHERE n <= ${last.sql}) AS ${id}`
}

function parseItem({ statement: { tokens }, used }: Scope, parse: () => Expression): Item {
  const [{ start }, usedBefore] = [tokens.peek(), used.length]
  return { ...parse(), text: tokens.text.slice(start, tokens.peek(-1).end), uses: used.slice(usedBefore) }
}

/** An expression, or the number or name of an output. */
function parseKey(scope: Scope, outputs: readonly Item[]): Item {
  const { tokens } = scope.statement
  const { kind, key, value } = tokens.peek()
  const isAlone = /^(|[,)]|asc|desc|nulls|having|order|limit|offset)$/.test(tokens.peek(1).key)
  if (kind === 'string' && isAlone)
    scope.statement.reject(`non-integer constant in ${scope.clause === 'order clause' ? 'ORDER' : 'GROUP'} BY`)
  const output =
    kind === 'number' ? outputs[Number(value) - 1] : outputs.find(({ name }) => name === value || name === key)
  if (!output || !isAlone) return parseItem(scope, () => scope.expression())
  tokens.index++
  return output
}

function parseOrder(scope: Scope, outputs: readonly Item[]): Item {
  const { tokens, isPostgres } = scope.statement
  const key = parseKey(scope, outputs)
  const direction = tokens.accept('asc', 'desc') ?? 'asc'
  const nulls = isPostgres
    ? (tokens.accept('nulls first', 'nulls last') ?? `nulls ${direction === 'asc' ? 'last' : 'first'}`)
    : ''
  const ranks = key.type.members?.map((member, at) => `WHEN ${literal(member, types.text).sql} THEN ${at}`)
  const sql = ranks ? `CASE ${key.sql} ${ranks.join(' ')} END` : outputs.indexOf(key) + 1 || collated(key)
  return { ...key, sql: `${sql} ${direction} ${nulls}` }
}

function checkDistinctOrder(statement: Statement, columns: readonly Item[], order: readonly Item[]): void {
  const selected = columns.flatMap(({ uses }) => uses)
  const at = order.findIndex(({ uses }) => uses.some((column) => !selected.includes(column)))
  if (at >= 0)
    statement.reject(
      'for SELECT DISTINCT, ORDER BY expressions must appear in select list',
      `3065 (HY000): Expression #${at + 1} of ORDER BY clause is not in SELECT list; this is incompatible with DISTINCT`,
    )
}

function parseLimit(statement: Statement): string {
  const { tokens, isPostgres } = statement
  if (!isPostgres && tokens.isAt('offset')) statement.rejectSyntax()
  const count = tokens.accept('limit') ? tokens.take('number') : '-1'
  const separator = tokens.accept('offset') ?? (!isPostgres && tokens.accept(','))
  return `LIMIT ${count} ${separator ? `${separator} ${tokens.take('number')}` : ''}`
}

/** SQLite would pick any row's value for a column that the groups do not determine. */
function checkGrouping({ sources }: Scope, groups: readonly Item[], items: readonly Item[]): void {
  const isKey = (column: string): boolean => groups.some(({ sql }) => sql === column)
  const isDetermined = (column: string): boolean =>
    isKey(column) ||
    sources.some(
      ({ id, table }) => column.startsWith(`${id}.`) && primaryKey(table)?.every((key) => isKey(`${id}.${key}`)),
    )
  if (items.some(({ text, uses }) => !groups.some((group) => group.text === text) && !uses.every(isDetermined)))
    gap('a column that is neither grouped nor aggregated')
}
