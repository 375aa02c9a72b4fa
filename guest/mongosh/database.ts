// The `db` object, and `show`.
import type { StoredCollection } from '../../workers/protocols/mongo-shell.ts'
import { collectionMethods } from './collection.ts'
import { checkOptions, server, session, shellError, withFallback, withGaps } from './server.ts'
import { flush, open } from './storage.ts'
import { type Document, printed } from './values.ts'

type Credentials = { readonly user: string; readonly pwd: string }

const ok = { ok: 1 }
/** The size of an empty collection with its index. */
const collectionBytes = 8192

export function databaseOf(name: string): object {
  if (!/^[^/\\. "$]{1,63}$/.test(name))
    throw shellError(`[COMMON-10001] Invalid database name: ${name}`, 'MongoshInvalidInputError')
  const runCommand = (command: string | Document): unknown => {
    const verb = typeof command === 'string' ? command : Object.keys(command)[0]
    return verb === 'ping' ? ok : server('unsupported', `The command ${verb}`)
  }
  const methods = {
    [printed]: () => name,
    toString: () => name,
    getName: () => name,
    version: () => session.version,
    getSiblingDB: databaseOf,
    getMongo: () => withGaps({ getDB: databaseOf }, 'Mongo'),
    getCollection: (collection: string) => collectionOf(name, collection),
    getCollectionNames: () => collectionNames(name),
    runCommand,
    adminCommand: runCommand,
    createCollection: (collection: string, options?: object) => {
      checkOptions(options)
      open(name, collection, 'create').touch()
      return ok
    },
    dropDatabase: () => {
      for (const collection of collectionNames(name, 'dropDatabase')) server('writeCollection', name, collection, '')
      return { ...ok, dropped: name }
    },
    createUser: ({ user, pwd, roles = [] }: Credentials & { readonly roles?: unknown }) =>
      user && pwd && server('createUser', user, pwd, name, JSON.stringify(roles))
        ? ok
        : server('unsupported', 'This use of db.createUser()'),
    auth: (first: string | Credentials, password = '') => {
      const { user, pwd } = typeof first === 'string' ? { user: first, pwd: password } : first
      if (!server('logIn', user, pwd, name)) throw shellError('Authentication failed.')
      return session.isLegacy ? 1 : ok
    },
  }
  return withFallback(methods, (collection) => collectionOf(name, collection))
}

/** Any property of a database or collection is a collection, so calling one is a method that is missing here. */
function collectionOf(database: string, name: string): object {
  const missing = (): void => server('unsupported', `db.${name}()`)
  return withFallback(Object.assign(missing, collectionMethods(database, name)), (key) =>
    collectionOf(database, `${name}.${key}`),
  )
}

function list(command: string, database = ''): StoredCollection[] {
  server('authorize', command, database)
  flush()
  return server('listCollections')
}

function collectionNames(database: string, command = 'listCollections'): string[] {
  return list(command, database).flatMap((one) => (one.database === database ? one.name : []))
}

export function show(database: string, what: string): unknown {
  if (what === 'collections' || what === 'tables') return collectionNames(database).join('\n')
  if (what !== 'dbs' && what !== 'databases') return server('unsupported', `show ${what}`)
  const sizes = new Map(['admin', 'config', 'local'].map((name) => [name, collectionBytes]))
  for (const one of list('listDatabases'))
    sizes.set(one.database, (sizes.get(one.database) ?? 0) + collectionBytes * Math.ceil(one.bytes / collectionBytes))
  const rows = [...sizes].map(([name, bytes]) => ({
    name,
    size: session.isLegacy ? `${(bytes / 2 ** 30).toFixed(3)}GB` : `${(bytes / 1024).toFixed(2)} KiB`,
  }))
  const widthOf = (key: 'name' | 'size'): number => Math.max(...rows.map((row) => row[key].length))
  return rows
    .map(({ name, size }) => `${name.padEnd(widthOf('name'))}  ${size.padStart(widthOf('size'))}`)
    .sort()
    .join('\n')
}
