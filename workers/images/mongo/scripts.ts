// Runs the scripts of MongoDB's shells. Unlike the originals, they run in the server, where a query can be a synchronous call.
import { notSupported } from '../../apimachinery/not-supported.ts'
import { ErrnoError } from '../../os/fs/errno.ts'
import { type CallResult, loadShellEngine, ShellContext } from '../../programs/embedded/mongo-shell.ts'
import type { ShellCalls } from '../../protocols/mongo-shell.ts'
import type { Host } from '../../simulation/host.ts'
import { decodeUrlPart } from '../database/client.ts'
import {
  type CatalogStore,
  fileNameOf,
  type Login,
  noRows,
  type Reply,
  type Request,
  type ShellRequest,
} from '../database/server.ts'
import { acceptsLogin, addUser, grantRoles, mayRun } from './accounts.ts'

export type MongoServer = {
  readonly host: Host
  readonly store: CatalogStore
  readonly directory: string
  readonly version: string
  readonly requiresLogin: boolean
  /** By session, the least recently used first. */
  readonly contexts: Map<string, ShellContext>
}

/** A client does not say when it disconnects. */
const maxContexts = 16
const maxOutput = 4 * 2 ** 20
const hint =
  'Supported: creating, listing and dropping collections; inserting, finding, updating and deleting documents'

class CallFailure extends Error {}

export async function runShellScript(server: MongoServer, request: Request, shell: ShellRequest): Promise<Reply> {
  const { host, store, contexts, version } = server
  const engine = await host.load(loadShellEngine)
  const context = contexts.get(shell.session) ?? new ShellContext(engine)
  const { user, password, authSource, database, query } = request
  let login: Login = { user, password, authSource }
  let outcome = { database, error: '', exitCode: -1, hasResult: false }
  let output = ''
  let gap: string | undefined
  const failWithout = (feature: string): never => {
    gap ??= feature
    throw new CallFailure(notSupported(feature))
  }
  const calls: ShellCalls & Readonly<Record<string, (...args: string[]) => unknown>> = {
    ...fileCalls(server),
    authorize: (command, name) => {
      if (!server.requiresLogin || store.isInitializing) return
      if (!login.user) throw new CallFailure(`Command ${command} requires authentication`)
      if (name && !mayRun(store, login.user, name, command))
        throw new CallFailure(`not authorized on ${name} to execute command { ${command}: … }`)
    },
    logIn: (name, secret, source) => {
      const given = { user: name, password: secret, authSource: source }
      if (acceptsLogin(store, given)) login = given
      return login === given
    },
    createUser: (name, secret, source, roles) => {
      const isAdded = (store.mayAdminister(login.user) || !server.requiresLogin) && addUser(store, name, secret, source)
      if (isAdded) grantRoles(store, name, source, roles)
      return isAdded
    },
    unsupported: (feature) => {
      if (!store.skipped) return failWithout(feature)
      if (/user|load/i.test(feature)) store.skipped.addUnread(feature)
      else store.skipped.add(feature, '')
    },
    finish: (current: string, error: string, exitCode: unknown, resultType: string) => {
      outcome = { database: current, error, exitCode: Number(exitCode) || 0, hasResult: resultType !== 'undefined' }
    },
    write: (_descriptor, text) => {
      if (output.length > maxOutput) failWithout(`More than ${maxOutput / 2 ** 20} MiB of output`)
      output += text
    },
    now: () => host.clock.unixMs(),
    // The engine looks for the source of an error.
    fileType: () => '',
    readFile: () => '',
  }
  const call = (name: string, args: unknown[]): CallResult => {
    try {
      return {
        value: Object.hasOwn(calls, name)
          ? calls[name]?.(...args.map(String))
          : failWithout('The Node.js API in mongosh'),
      }
    } catch (error) {
      if (error instanceof CallFailure || error instanceof ErrnoError) return { failure: { message: error.message } }
      throw error
    }
  }
  const limit = context.run(
    { ...shell, code: query, database, version, seed: host.random.bits() },
    host.clock.unixMs(),
    call,
  )
  retain(contexts, shell.session, context, !limit && !shell.isLast)
  const unsupported = gap ?? limit
  const error = unsupported ? notSupported(unsupported, limit ? undefined : hint) : outcome.error
  const result = {
    output,
    login,
    hasResult: outcome.hasResult,
    database: outcome.database,
    ...(outcome.exitCode >= 0 && !store.skipped && { exitCode: outcome.exitCode }),
  }
  if (error && (!store.skipped || (store.skipped.isEmpty && !unsupported)))
    return { error, shell: result, ...(unsupported && { unsupported }) }
  if (error && !unsupported) host.trace.reportCause({ type: 'ignored-init-error', error })
  if (error) store.skipped?.addUnread(`The rest of a script that failed (${unsupported ?? error})`)
  return { ...noRows, shell: result }
}

function retain(contexts: MongoServer['contexts'], session: string, context: ShellContext, isNeeded: boolean): void {
  contexts.delete(session)
  if (isNeeded) contexts.set(session, context)
  else context.release()
  const [oldest] = contexts
  if (oldest && contexts.size > maxContexts) retain(contexts, ...oldest, false)
}

function fileCalls({
  host: { fs },
  directory,
}: MongoServer): Pick<ShellCalls, 'listCollections' | 'readCollection' | 'writeCollection'> {
  const pathOf = (...names: string[]): string => `${directory}/collection-${names.map(fileNameOf).join('.')}.wt`
  return {
    listCollections: () =>
      fs.tryReaddir(directory).flatMap((file) => {
        const [, database, name] = /^collection-([^.]+)\.([^.]+)\.wt$/.exec(file)?.map(decodeUrlPart) ?? []
        return database && name ? { database, name, bytes: fs.stat(`${directory}/${file}`).size } : []
      }),
    readCollection: (...names) => (fs.access(pathOf(...names)) ? fs.readFile(pathOf(...names)) : ''),
    writeCollection: (database, name, text) =>
      text ? fs.writeFile(pathOf(database, name), text) : fs.removeAll(pathOf(database, name)),
  }
}
