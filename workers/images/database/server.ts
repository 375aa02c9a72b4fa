// What the database servers share. Accounts are written to the data directory when it is initialized, so a password that
// changes in the environment later has no effect, as in the real images.

import { parseJson } from '../../apimachinery/json-value.ts'
import { notSupported } from '../../apimachinery/not-supported.ts'
import { attempt, ErrnoError } from '../../os/fs/errno.ts'
import type { Tcp } from '../../protocols/http.ts'
import type { Script } from '../../protocols/mongo-shell.ts'
import type { Host, Listener, Server } from '../../simulation/host.ts'
import { NetworkError } from '../../simulation/network-error.ts'
import type { ReportedCause } from '../../simulation/reported-cause.ts'
import { reportNoEffect } from '../../simulation/unsupported.ts'
import { catalogFiles } from '../../well-known/database-catalogs.ts'
import { bind, type Endpoint, isLocalConnection } from '../bind.ts'
import { stopOnTerminate } from '../serve.ts'
import { exitWith } from '../server-flags.ts'
import type { Layout } from './layouts.ts'

/** `scope` is MySQL's host pattern or MongoDB's authentication database. An account without one is valid everywhere. */
export type Account = readonly [user: string, password: string, scope?: string]

export type Catalog = {
  readonly passwords: readonly Account[]
  readonly databases: readonly string[]
  /** Of the PostgreSQL databases that were created with OWNER. */
  readonly owners?: readonly (readonly [database: string, owner: string])[]
  /** The options of PostgreSQL's roles, such as `createdb`, oldest first. Only `superuser` is enforced. */
  readonly roleOptions?: readonly (readonly [role: string, option: string])[]
  /** What was granted (true) or revoked, by `grantKey`. Undefined if that is not known, so that nothing is checked. */
  readonly grants?: Readonly<Record<string, boolean>> | undefined
  /** The init script that stopped the first start. It and those after it never run again. */
  readonly failedScript?: string
  /** Whether an image of unknown version initialized it, so that any version may be the same. */
  readonly isVersionGuessed?: boolean
  /** Whether any password is accepted. */
  readonly isOpen?: boolean
  /** The statements on tables and other objects that init scripts skipped, such as `CREATE TABLE items`. */
  readonly skipped?: readonly string[]
  /** Whether a skipped statement may have created a database or an account. */
  readonly hasSkippedAccounts?: boolean
  /** Whether skipped code may have created any table. */
  readonly hasUnreadScripts?: boolean
  /** The users whose password or host a skipped statement may have changed. */
  readonly uncertainUsers?: readonly string[]
}

/** `authSource` is MongoDB's authentication database. */
export type Login = { readonly user: string; readonly password: string; readonly authSource?: string | undefined }

/** An empty query only logs in. */
export type Request = Login & { readonly database: string; readonly query: string; readonly shell?: ShellRequest }

/** Makes a query a script of MongoDB's shell. The server keeps the session's variables unless it `isLast`. */
export type ShellRequest = Pick<Script, 'env' | 'isLegacy' | 'printsResult'> & {
  readonly session: string
  readonly isLast: boolean
}
type ShellResult = {
  readonly output: string
  readonly hasResult: boolean
  readonly login: Login
  readonly database: string
  readonly exitCode?: number
}

export type Table = {
  readonly columns: readonly string[]
  readonly rows: readonly (readonly (string | null)[])[]
  /** By column, for the layout. */
  readonly numeric?: readonly boolean[]
  readonly nullable?: readonly boolean[]
  /** What psql prints after a change, such as `CREATE ROLE`. */
  readonly tag?: string
  readonly title?: string
  /** Replaces psql's row count. */
  readonly footer?: readonly string[]
  /** psql prints them, and mysql counts them as warnings. */
  readonly notices?: readonly string[]
  /** The parts of mysql's summary. */
  readonly affected?: number
  readonly warningCount?: number
  readonly info?: string
  /** Why the result may differ from that of a real server. */
  readonly caveat?: string
}
/** `unsupported` names a statement that a real server may well accept. */
export type Reply = (
  | Table
  | { readonly error: string; readonly unsupported?: string; readonly isSyntaxError?: boolean }
) & {
  readonly shell?: ShellResult
}

/** Where a SQL statement runs. */
export type Session = {
  readonly host: Host
  readonly store: CatalogStore
  readonly user: string
  readonly database: string
  readonly majorVersion: number
  /** MySQL's name for the client's address. */
  readonly clientHost?: string
  readonly skipsGrantTables?: boolean | undefined
  /** By their lowercase text, such as `version()`. */
  readonly functions: Readonly<Record<string, string>>
  tableFile(database: string): string
}

/** `object` is '' for the database itself, and else `schema`, a table or a role. In MySQL and MongoDB, `*` stands for all. */
export function grantKey(grantee: string, privilege: string, database = '', object = ''): string {
  return [grantee, privilege, database, object].join('\t')
}

export const noRows: Table = { columns: [], rows: [] }

/** The catalog of a directory that a release before 0.7.0 initialized. */
const earlierCatalogFile = 'accounts.json'

function catalogPath({ fs }: Host, directory: string): string {
  const file = Object.values(catalogFiles).find((one) => fs.access(`${directory}/${one}`))
  return `${directory}/${file ?? earlierCatalogFile}`
}

/** The name of a database or collection, as a part of a file's name. */
export function fileNameOf(name: string): string {
  return name.replace(/[%./]/g, (char) => `%${char.charCodeAt(0).toString(16)}`)
}

/** The value of `NAME`, or the content of the file that `NAME_FILE` names. */
export function setting({ env, fs }: Host, name: string): string {
  const file = env[`${name}_FILE`]
  return env[name] || (file && fs.tryRead(file)?.trimEnd()) || ''
}

/** Writes the catalog, and then the file that marks the directory as initialized. */
export function initialize(
  host: Host,
  directory: string,
  catalog: Catalog,
  marker: string,
  text: string,
  { catalogFile, entries }: Layout,
): ErrnoError | undefined {
  const { fs } = host
  const error = attempt(() => {
    fs.mkdir(directory, { recursive: true })
    for (const name of entries)
      if (name.endsWith('/')) fs.mkdir(`${directory}/${name.slice(0, -1)}`, { recursive: true })
      else if (!fs.access(`${directory}/${name}`)) fs.writeFile(`${directory}/${name}`, '')
    fs.writeFile(`${directory}/${catalogFile}`, JSON.stringify(catalog))
    fs.writeFile(`${directory}/${marker}`, text)
  })
  return error instanceof ErrnoError ? error : undefined
}

/** Undefined for a directory that release 0.2.0 initialized, or a damaged one. */
export function readCatalog(host: Host, directory: string): Catalog | undefined {
  const catalog = parseJson(host.fs.tryRead(catalogPath(host, directory)) ?? '') as Catalog | undefined
  return Array.isArray(catalog?.passwords) && Array.isArray(catalog.databases) ? catalog : undefined
}

/** The catalog of a running server. Changes are written to the data directory. */
export class CatalogStore {
  catalog: Catalog
  /** Set while the init scripts run. */
  skipped:
    | { readonly isEmpty: boolean; add(summary: string, query: string): void; addUnread(description: string): void }
    | undefined
  readonly #host: Host
  readonly #path: string
  readonly #reported = new Set<string>()

  constructor(host: Host, directory: string, catalog: Catalog) {
    this.#host = host
    this.#path = catalogPath(host, directory)
    this.catalog = catalog
  }

  get isInitializing(): boolean {
    return this.skipped !== undefined
  }

  /** Whether a login that the catalog does not allow goes on, because a skipped statement may have made it valid. */
  assumesAccount(user: string): boolean {
    const { hasSkippedAccounts, passwords, uncertainUsers = [] } = this.catalog
    const isCertain =
      !this.isInitializing && passwords.some(([name]) => name === user) && !uncertainUsers.includes(user)
    if (!hasSkippedAccounts || isCertain) return false
    this.reportSkippedCheck('The login check for accounts that skipped statements may define')
    return true
  }

  /** Whether the database exists, or a skipped statement may have created it. */
  acceptsDatabase(name: string): boolean {
    if (this.catalog.databases.includes(name)) return true
    if (!this.catalog.hasSkippedAccounts) return false
    this.reportSkippedCheck('The name check for databases that skipped statements may create')
    return true
  }

  /** Reports each check once, because probes repeat it. */
  reportSkippedCheck(check: string, cause: ReportedCause = { type: 'unchecked-login' }): void {
    if (this.#reported.has(check)) return
    reportNoEffect(this.#host, check)
    this.#host.trace.reportCause(cause)
    this.#reported.add(check)
  }

  /** The first account is the superuser. */
  mayAdminister(user: string): boolean {
    return this.isInitializing || (this.catalog.passwords[0]?.[0] ?? user) === user
  }

  /** Whether `check` passes, or does not apply: to the superuser, or where privileges are not known. */
  permits(user: string, check: (grants: NonNullable<Catalog['grants']>) => boolean): boolean {
    const { grants, roleOptions = [] } = this.catalog
    const option = roleOptions.findLast(([role, word]) => role === user && word.endsWith('superuser'))?.[1]
    if (this.mayAdminister(user) || option === 'superuser') return true
    if (grants) return check(grants)
    this.reportSkippedCheck('The check of privileges that skipped statements may grant', {
      type: 'unchecked-privileges',
      user,
    })
    return true
  }

  setGrants(keys: readonly string[], isGranted = true): void {
    const { grants } = this.catalog
    if (grants) this.update({ grants: { ...grants, ...Object.fromEntries(keys.map((key) => [key, isGranted])) } })
  }

  update(change: Partial<Catalog>): void {
    this.catalog = { ...this.catalog, ...change }
    attempt(() => this.#host.fs.writeFile(this.#path, JSON.stringify(this.catalog)))
  }
}

export type Client = { readonly address: string; readonly isLocal: boolean }
/** Returns a promise only if it needs an engine, which probes do not. */
export type RequestHandler = (request: Request, client: Client) => Reply | Promise<Reply>

export function whenReplied<T>(reply: Reply | Promise<Reply>, next: (reply: Reply) => T): T | Promise<T> {
  return reply instanceof Promise ? reply.then(next) : next(reply)
}

/** `socket` is the name of a Unix socket. `isRelocated` means that a setting without effect names another data directory. */
export type DatabaseEndpoint = Endpoint & { readonly socket?: string; readonly isRelocated?: boolean }

/** The simulation's Unix sockets belong to a machine, so the name includes the pod's address. */
export function socketAddress(host: Host, name: string): string {
  return `unix:@${host.address}/${name}`
}

/** Ends the program if the port cannot be opened. */
export async function listen(
  host: Host,
  endpoint: DatabaseEndpoint,
  handleRequest: RequestHandler,
): Promise<Listener[]> {
  const server: Server<Tcp> = (exchange) => {
    const { line } = exchange.request
    const request = parseJson(line) as Request | undefined
    if (typeof request?.query !== 'string') return exchange.respond({ line: line && notSupported('this protocol') })
    const client = { address: exchange.peer.address.replace(/:\d+$/, ''), isLocal: isLocalConnection(exchange) }
    return whenReplied(handleRequest(request, client), (reply) => exchange.respond({ line: JSON.stringify(reply) }))
  }
  const listeners = await bind(host, endpoint, server)
  if (typeof listeners === 'string') return exitWith(host, `could not bind to port ${endpoint.port}: ${listeners}`)
  try {
    if (endpoint.socket) listeners.push(host.network.listen<Tcp>('tcp', socketAddress(host, endpoint.socket), server))
  } catch (error) {
    // A second server in the pod has a file system of its own, so it starts all the same.
    if (!(error instanceof NetworkError)) throw error
  }
  return listeners
}

/** Serves until the container stops. */
export async function serve(
  host: Host,
  endpoint: DatabaseEndpoint,
  readyLog: string,
  handleRequest: RequestHandler,
): Promise<number> {
  stopOnTerminate(host)
  await listen(host, endpoint, handleRequest)
  host.stdio.stderr(readyLog)
  await host.signal().wait()
  return 0
}
