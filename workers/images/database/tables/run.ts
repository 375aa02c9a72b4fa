// Runs a statement on the tables in a server's data directory. Each statement reads the file, and replaces it if it succeeds.
import { ErrnoError } from '#workers/os/fs/errno.ts'
import { dirname } from '#workers/os/fs/path.ts'
import { type Callbacks, loadSqlite, type Sqlite, SqliteError } from '#workers/programs/embedded/sqlite.ts'
import type { Reply, Session } from '../server.ts'
import { deleteRows, insert, update } from './changes.ts'
import { alterTable, createIndex, createTable, dropTable, truncate } from './definitions.ts'
import { gap, pointAt, SqlError, SqlGap } from './errors.ts'
import { listRelations, showColumns, showNames } from './listings.ts'
import { isAtMisplacedToken } from './misplaced-token.ts'
import { select } from './select.ts'
import { type Callback, Statement } from './statement.ts'
import { decodeTables, encodeTables } from './table-file.ts'
import { Tokens } from './tokens.ts'
import { compareText } from './values.ts'

type Handler = (statement: Statement, verb: string) => Reply
type Handlers = Readonly<Record<string, Handler>>

const maxSteps = 12_000_000
const maxLength = 2 * 2 ** 20
/** Preparing a query takes about as long as this many steps. */
const querySteps = 500

const writers: Handlers = {
  insert,
  update,
  truncate,
  'delete from': deleteRows,
  'create table': createTable,
  'create index': createIndex,
  'create unique index': createIndex,
  'alter table': alterTable,
  'drop table': dropTable,
}
const postgresReaders: Handlers = { select, '\\ dt': listRelations, '\\ d': listRelations }
const mysqlReaders: Handlers = {
  select,
  'show tables': showNames,
  'show databases': showNames,
  'show schemas': showNames,
  'show columns from': showColumns,
  describe: showColumns,
  desc: showColumns,
}

/** Undefined for a statement of another kind. `gap` names what the statement needs. */
export async function runOnTables(
  query: string,
  isPostgres: boolean,
  session: Session,
): Promise<Reply | { readonly gap: string } | undefined> {
  if (query.length > maxLength) return { gap: `a statement of more than ${maxLength / 2 ** 20} MiB` }
  const tokens = new Tokens(query, isPostgres)
  const [verb, handler] =
    Object.entries({ ...writers, ...(isPostgres ? postgresReaders : mysqlReaders) }).find(([one]) =>
      tokens.isAt(one),
    ) ?? []
  if (!verb || !handler) return undefined
  const sqlite = await session.host.load(loadSqlite)
  try {
    return run(sqlite, tokens, session, verb, handler)
  } catch (error) {
    if (error instanceof SqlGap) return { gap: error.message }
    if (error instanceof SqliteError) return { gap: `this statement (${error.message.replace(/: .*/s, '')})` }
    if (error instanceof ErrnoError)
      return {
        error: isPostgres
          ? `ERROR:  could not access the data directory: ${error.message}`
          : `ERROR 1030 (HY000): Got error ${error.errno} - '${error.message}' from storage engine`,
      }
    if (!(error instanceof SqlError)) throw error
    // MySQL would store an adjusted value.
    if (/^insert\s+ignore/i.test(query) && !/\((42|3D|21)/.test(error.mysql))
      return { gap: 'INSERT IGNORE of an invalid row' }
    const isSyntaxError = error.mysql.startsWith('1064')
    if (!isPostgres) return { error: `ERROR ${error.mysql}`, isSyntaxError }
    return {
      isSyntaxError,
      error: `ERROR:  ${error.message}${error.position === undefined ? '' : `\n${pointAt(query, error.position)}`}`,
    }
  }
}

function run(sqlite: Sqlite, tokens: Tokens, session: Session, verb: string, handler: Handler): Reply {
  const { fs } = session.host
  const database = tokens.isPostgres ? session.database : databaseOf(tokens, session)
  const path = session.tableFile(database)
  const { schema, image } = decodeTables(fs.access(path) ? fs.readFile(path) : '')
  const save = (bytes: Uint8Array): void => {
    fs.mkdir(dirname(path), { recursive: true })
    fs.writeFile(path, encodeTables(schema, bytes))
  }
  const functions: Callback[] = []
  let steps = 0
  const callbacks: Callbacks = {
    call: ([index, ...args]) => functions[Number(index)]?.(...args) ?? null,
    compare: (a, b) => compareText(a, b, tokens.isPostgres),
    spend: (count) => {
      steps += count
      if (steps > maxSteps) gap(`a statement of more than ${maxSteps / 1e6} million steps`)
    },
  }
  return sqlite.use(image, callbacks, (connection) => {
    const query: Statement['query'] = (sql, parameters) => {
      callbacks.spend(querySteps)
      return connection.query(sql, parameters)
    }
    const statement = new Statement(tokens, session, database, schema, query, functions)
    if (verb !== 'select') tokens.expect(verb)
    try {
      const reply = handler(statement, verb)
      if (verb in writers) save(connection.serialize())
      return { notices: statement.notices, ...reply }
    } catch (error) {
      if (error instanceof SqlGap && isAtMisplacedToken(tokens, verb)) throw statement.syntaxError(0)
      // A failed row keeps the number that it took from a sequence.
      if (
        verb === 'insert' &&
        error instanceof SqlError &&
        image.length > 0 &&
        (tokens.isPostgres || /^(1062|1452)/.test(error.mysql))
      )
        save(image)
      throw error
    }
  })
}

/** The database that qualifies the first table of a MySQL statement, or else the session's. */
function databaseOf(tokens: Tokens, { database, store }: Session): string {
  const precedesTable = /^(from|in|into|insert|update|table|exists|truncate|desc|describe)$/
  for (let at = 0; tokens.peek(at).kind !== 'end'; at++) {
    const { key } = tokens.peek(at)
    // These functions have FROM among their arguments.
    if (/^(extract|trim|substr|substring|position)$/.test(key) && tokens.peek(at + 1).key === '(')
      while (tokens.peek(at).key !== ')' && tokens.peek(at).kind !== 'end') at++
    const isQualified = tokens.peek(at + 2).key === '.' || tokens.isAt('show tables')
    if (!isQualified || !(precedesTable.test(key) || (key === 'on' && tokens.isAt('create')))) continue
    const { value } = tokens.peek(at + 1)
    if (/^information_schema$/i.test(value) || tokens.isAt('drop') || store.acceptsDatabase(value)) return value
    throw new SqlError('', `1049 (42000): Unknown database '${value}'`)
  }
  return database
}
