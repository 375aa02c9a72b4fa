// CREATE, ALTER, DROP and TRUNCATE. They change the schema while they are read; a failure discards it.
import { databaseOwner, postgresAllows } from '../access.ts'
import { noRows, type Table } from '../server.ts'
import { gap, SqlError } from './errors.ts'
import { referencesTo, type TableDefinition } from './schema.ts'
import type { Statement } from './statement.ts'
import { addIndex, parseElement, skipMysqlOption } from './table-elements.ts'

const noRecords = 'Records: 0  Duplicates: 0  Warnings: 0'

export function createTable(statement: Statement): Table {
  const { tokens, isPostgres, schema, session } = statement
  const done = { ...noRows, tag: 'CREATE TABLE' }
  const isConditional = tokens.accept('if not exists')
  const { start } = tokens.peek()
  const name = statement.tableName()
  const isPublic = session.majorVersion < 15 || session.store.catalog.isVersionGuessed
  if (!isPostgres) statement.requirePrivilege('create', name)
  else if (!postgresAllows(session, 'create', 'schema', databaseOwner(session), isPublic))
    throw new SqlError('permission denied for schema public', '', start)
  if (statement.findTable(name)) {
    statement.skipOrThrow(
      isConditional,
      new SqlError(`relation "${name}" already exists`, `1050 (42S01): Table '${name}' already exists`),
    )
    return done
  }
  const table: TableDefinition = {
    id: statement.newId(),
    name,
    owner: session.user,
    columns: [],
    indexes: [],
    checks: [],
    foreignKeys: [],
  }
  schema.tables.push(table)
  // SQLite has no tables without columns.
  statement.query(`CREATE TABLE ${table.id} (rowid INTEGER PRIMARY KEY)`)
  for (const add of tokens.tuple(() => parseElement(statement, table)).flat()) add()
  const counter = isPostgres ? undefined : table.columns.find(({ generated }) => generated)
  do {
    if (counter && tokens.accept('auto_increment ='))
      counter.lastGenerated = Math.max(0, Number.parseInt(tokens.take('number'), 10) - 1)
  } while (skipMysqlOption(tokens))
  statement.finishParsing()
  if (counter && !table.indexes.some(({ columns }) => columns.includes(counter.id)))
    throw new SqlError(
      '',
      '1075 (42000): Incorrect table definition; there can be only one auto column and it must be defined as a key',
    )
  return done
}

export function createIndex(statement: Statement, verb: string): Table {
  const { tokens } = statement
  const isConditional = tokens.isPostgres && tokens.accept('if not exists')
  const name = tokens.isAt('on') ? undefined : tokens.name()
  tokens.expect('on')
  const table = statement.table('index')
  tokens.accept('using btree')
  const columns = tokens.tuple(() => tokens.name())
  statement.finishParsing()
  if (table.indexes.some((index) => index.name === name))
    statement.skipOrThrow(
      isConditional,
      new SqlError(`relation "${name}" already exists`, `1061 (42000): Duplicate key name '${name}'`),
    )
  else addIndex(statement, table, verb.includes('unique') ? 'unique index' : 'index', columns, name)
  return { ...noRows, tag: 'CREATE INDEX', info: noRecords }
}

export function alterTable(statement: Statement): Table {
  const { tokens } = statement
  if (tokens.isAt('if exists')) gap('ALTER TABLE IF EXISTS')
  tokens.accept('only')
  const table = statement.table('alter')
  do {
    if (!tokens.accept('add column', 'add')) gap(`ALTER TABLE ${tokens.peek().key.toUpperCase()}`)
    for (const add of parseElement(statement, table)) add()
  } while (tokens.accept(','))
  statement.finishParsing()
  return { ...noRows, tag: 'ALTER TABLE', info: noRecords }
}

export function dropTable(statement: Statement): Table {
  const { tokens, schema, database } = statement
  const isConditional = tokens.accept('if exists')
  const names = tokens.list(() => statement.tableName())
  const cascades = tokens.accept('cascade', 'restrict') === 'cascade' && tokens.isPostgres
  statement.finishParsing()
  for (const name of names) {
    statement.requirePrivilege('drop', name)
    const table = statement.findTable(name)
    if (!table) {
      statement.skipOrThrow(
        isConditional,
        new SqlError(`table "${name}" does not exist`, `1051 (42S02): Unknown table '${database}.${name}'`),
      )
      continue
    }
    for (const [child, key] of referencesTo(schema, table).filter(([one]) => !names.includes(one.name))) {
      const dependent = `constraint ${key.name} on table ${child.name}`
      if (!cascades)
        throw new SqlError(
          `cannot drop table ${name} because other objects depend on it\nDETAIL:  ${dependent} depends on table ${name}\nHINT:  Use DROP ... CASCADE to drop the dependent objects too.`,
          `3730 (HY000): Cannot drop table '${name}' referenced by a foreign key constraint '${key.name}' on table '${child.name}'.`,
        )
      statement.notices.push(`NOTICE:  drop cascades to ${dependent}`)
      child.foreignKeys = child.foreignKeys.filter((one) => one !== key)
    }
    statement.query(`DROP TABLE ${table.id}`)
    schema.tables = schema.tables.filter((one) => one !== table)
  }
  return { ...noRows, tag: 'DROP TABLE' }
}

export function truncate(statement: Statement): Table {
  const { tokens } = statement
  tokens.accept('table')
  const tables = tokens.list(() => statement.table('truncate'))
  const restarts = !tokens.isPostgres || tokens.accept('restart identity')
  statement.finishParsing()
  for (const table of tables) {
    if (referencesTo(statement.schema, table).some(([child]) => !tables.includes(child)))
      gap('TRUNCATE of a table that a foreign key refers to')
    statement.query(`DELETE FROM ${table.id}`)
    if (restarts) for (const column of table.columns) delete column.lastGenerated
  }
  return { ...noRows, tag: 'TRUNCATE TABLE' }
}
