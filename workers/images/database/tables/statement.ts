// The state of one statement while it is translated and run.

import type { Connection, Value } from '#workers/programs/embedded/sqlite.ts'
import { levelsAllow, postgresAllows } from '../access.ts'
import type { Session } from '../server.ts'
import { gap, SqlError } from './errors.ts'
import { type Column, findColumn, type Schema, type TableDefinition } from './schema.ts'
import type { Tokens } from './tokens.ts'
import { types } from './types.ts'

export type Callback = (...args: Value[]) => Value

export class Statement {
  readonly tokens: Tokens
  readonly isPostgres: boolean
  readonly session: Session
  /** Of its tables. In MySQL it may differ from the session's. */
  readonly database: string
  readonly schema: Schema
  readonly query: Connection['query']
  readonly notices: string[] = []
  readonly #callbacks: Callback[]
  #error: SqlError | undefined

  constructor(
    tokens: Tokens,
    session: Session,
    database: string,
    schema: Schema,
    query: Connection['query'],
    callbacks: Callback[],
  ) {
    this.tokens = tokens
    this.isPostgres = tokens.isPostgres
    this.session = session
    this.database = database
    this.schema = schema
    this.query = query
    this.#callbacks = callbacks
  }

  /** SQL that calls `callback` with the values of `args`. */
  call(callback: Callback, ...args: readonly string[]): string {
    return `host(${[this.#callbacks.push(callback) - 1, ...args]})`
  }

  newId(): string {
    return `o${++this.schema.lastId}`
  }

  /** An error counts only once the whole statement is understood: an unknown name may be a keyword that the grammar lacks. */
  defer(error: SqlError): void {
    this.#error ??= error
  }

  /** For what SQLite would accept. A dialect whose message is '' accepts it too. */
  reject(postgres: string, mysql = '', position?: number): void {
    if (this.isPostgres ? postgres : mysql) this.defer(new SqlError(postgres, mysql, position))
  }

  /** Rejects the token at an offset from the next one. */
  rejectSyntax(offset = 0): void {
    this.defer(this.syntaxError(offset))
  }

  syntaxError(offset: number): SqlError {
    const { text } = this.tokens
    const { kind, start, end } = this.tokens.peek(offset)
    return new SqlError(
      `syntax error at ${kind === 'end' ? 'end of input' : `or near "${text.slice(start, end)}"`}`,
      `1064 (42000): You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '${text.slice(start, start + 80)}' at line ${text.slice(0, start).split('\n').length}`,
      start,
    )
  }

  finishParsing(): void {
    if (this.tokens.peek().kind !== 'end') this.tokens.unexpected()
    if (this.#error) throw this.#error
  }

  tableName(): string {
    const { tokens, isPostgres, session } = this
    const first = tokens.name()
    const [qualifier, name] = tokens.accept('.')
      ? [first, tokens.name()]
      : [isPostgres ? 'public' : session.database, first]
    if (isPostgres && qualifier !== 'public') gap(`the schema ${qualifier}`)
    if (isPostgres && name.startsWith('pg_')) gap(`the system catalog ${name}`)
    if (qualifier === '') throw noDatabase()
    if (!isPostgres && qualifier !== this.database) gap('a statement on several databases')
    return name
  }

  findTable(name: string): TableDefinition | undefined {
    return this.schema.tables.find((one) => one.name === name)
  }

  /** `privilege` is named as in MySQL. */
  requirePrivilege(privilege: string, name: string): void {
    const table = this.findTable(name)
    const { session, database } = this
    if (this.isPostgres) {
      const needsOwner = /^(drop|alter|index)$/.test(privilege)
      if (!table || postgresAllows(session, needsOwner ? 'own' : privilege, table.id, table.owner)) return
      throw new SqlError(`${needsOwner ? 'must be owner of' : 'permission denied for'} table ${name}`, '')
    }
    const needed = privilege === 'truncate' ? 'drop' : privilege
    if (session.skipsGrantTables || levelsAllow({ ...session, database }, needed, name)) return
    this.rejectSystemDatabase()
    throw new SqlError(
      '',
      `1142 (42000): ${needed.toUpperCase()} command denied to user '${session.user}'@'${session.clientHost}' for table '${name}'`,
    )
  }

  /** Reads the name of a table that must exist. */
  table(privilege?: string): TableDefinition {
    const { start } = this.tokens.peek()
    const name = this.tableName()
    if (privilege) this.requirePrivilege(privilege, name)
    const table = this.findTable(name)
    if (table) return table
    this.rejectSystemDatabase()
    if (this.isPostgres && name.endsWith('_seq')) gap(`the sequence ${name}`)
    const position = /^(select|insert|update|delete|table)/i.test(this.tokens.text) ? start : undefined
    throw new SqlError(
      `relation "${name}" does not exist`,
      `1146 (42S02): Table '${this.database}.${name}' doesn't exist`,
      position,
    )
  }

  /** Reads the name of a column that must exist. */
  column(table: TableDefinition): Column {
    const { start } = this.tokens.peek()
    const name = this.tokens.name()
    const column = findColumn(table, name, this.isPostgres)
    if (column) return column
    this.defer(
      new SqlError(
        `column "${name}" of relation "${table.name}" does not exist`,
        `1054 (42S22): Unknown column '${name}' in 'field list'`,
        start,
      ),
    )
    return { id: 'NULL', name, type: types.unknown }
  }

  rejectSystemDatabase(): void {
    if (!this.isPostgres && /^(mysql|sys|(information|performance)_schema)$/i.test(this.database))
      gap(`the system database ${this.database}`)
  }

  /** For IF EXISTS and IF NOT EXISTS. */
  skipOrThrow(isConditional: unknown, error: SqlError): void {
    if (!isConditional) throw error
    this.notices.push(`NOTICE:  ${error.message}, skipping`)
  }
}

export function noDatabase(): SqlError {
  return new SqlError('', '1046 (3D000): No database selected')
}
