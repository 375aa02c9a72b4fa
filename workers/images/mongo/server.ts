// mongod: it checks accounts and answers the commands that probes use. Other scripts need the JavaScript engine.
import { notSupported } from '../../apimachinery/not-supported.ts'
import type { Host } from '../../simulation/host.ts'
import type { Behavior, ContainerContext } from '../behavior.ts'
import { reportRejectedLogin, reportUnmountedData } from '../database/causes.ts'
import { skipsEntrypoint } from '../database/entrypoint.ts'
import { runInitScripts, scriptDirectory } from '../database/init-scripts.ts'
import { mongoLayout } from '../database/layouts.ts'
import { lockFile } from '../database/lock-file.ts'
import { isReadOnly } from '../database/read-only.ts'
import {
  type Catalog,
  CatalogStore,
  type DatabaseEndpoint,
  initialize,
  noRows,
  type Reply,
  type RequestHandler,
  readCatalog,
  serve,
  setting,
} from '../database/server.ts'
import { excerpt } from '../database/statements.ts'
import { readOnce, startUp } from '../resume.ts'
import { exitWith, rejectHelp, reportUnapplied } from '../server-flags.ts'
import { imageVersion, isBefore, isKnownBefore, knownVersion, oldestVersion } from '../version.ts'
import { acceptsLogin } from './accounts.ts'
import { directoryOf } from './directory.ts'
import { isRemovedOption } from './removed-options.ts'
import type { MongoServer } from './scripts.ts'
import { readOptions } from './settings.ts'

const defaultPort = 27_017
const ping = /^db\.(admin|run)Command\(\s*(['"]ping['"]|\{\s*['"]?ping['"]?\s*:\s*1\s*\})\s*\)(\.ok)?$/

export const mongod: Behavior = (argv, context) => async (host) => {
  rejectHelp(host, argv)
  const version = imageVersion(context, '8.2.2')
  if (argv.includes('--version')) return host.stdio.stdout(`db version v${version}\n`)
  const endpoint = readOnce(host, 'endpoint', () => configure(host, context, argv, oldestVersion(context, version)))
  const isDirect = skipsEntrypoint(context)
  const rootUser = setting(host, 'MONGO_INITDB_ROOT_USERNAME')
  const [user, password] = isDirect ? ['', ''] : [rootUser, setting(host, 'MONGO_INITDB_ROOT_PASSWORD')]
  if (!user !== !password)
    exitWith(
      host,
      "error: missing 'MONGO_INITDB_ROOT_USERNAME' or 'MONGO_INITDB_ROOT_PASSWORD'\n       both must be specified for a user to be created",
    )
  const directory = directoryOf(argv)
  const stored = readCatalog(host, directory)
  const catalog: Catalog = stored ?? { passwords: user ? [[user, password, 'admin']] : [], databases: [], grants: {} }
  if (isDirect && catalog.passwords.length === 0 && (rootUser || host.fs.tryReaddir(scriptDirectory).length > 0))
    host.trace.reportCause({ type: 'skipped-entrypoint', server: 'mongod', isFatal: false })
  const error = !stored && initialize(host, directory, catalog, 'WiredTiger', 'WiredTiger\n', mongoLayout)
  if (error) exitWith(host, `IllegalOperation: Attempted to create a lock file in ${directory}: ${error.message}`, 100)
  // mongod does not retry. The timeout stands for the time that it runs before it tries.
  if (!(await lockFile(host, `${directory}/WiredTiger`, 1_200)))
    exitWith(
      host,
      `DBException in initAndListen, terminating. Error: DBPathInUse: Unable to lock the lock file: ${directory}/mongod.lock (Resource temporarily unavailable). Another mongod instance is already running on the ${directory} directory`,
      100,
    )
  context.chargeMemory(160 << 20)
  await startUp(host, 1_200)
  const store = new CatalogStore(host, directory, catalog)
  // The image's entrypoint adds --auth if there is a root user.
  const hasEntrypoint = /^$|docker-entrypoint/.test(context.config.command.join(' '))
  const requiresLogin = endpoint.requiresLogin === true || (user !== '' && hasEntrypoint)
  const server: MongoServer = { host, store, directory, version, requiresLogin, contexts: new Map() }
  const handleRequest: RequestHandler = (request, client) => {
    const { query, shell } = request
    if (request.user && !acceptsLogin(store, request)) {
      reportRejectedLogin(host, store.catalog, request, client, !stored)
      return { error: 'MongoServerError: Authentication failed.' }
    }
    if (query === '') return noRows
    if (ping.test(query)) return result(query.endsWith('.ok') ? '1' : '{ ok: 1 }')
    if (query === 'db.version()') return result(version)
    if (!shell) return { error: notSupported('This command'), unsupported: excerpt(query) }
    return host.load(() => import('./scripts.ts')).then((code) => code.runShellScript(server, request, shell))
  }
  const code = await runInitScripts(host, {
    isNew: !stored && !isDirect,
    endpoint: { port: defaultPort, addresses: [] },
    store,
    handleRequest,
    log: (text) => host.stdio.stdout(`${text}\n`),
    client: `${isKnownBefore(knownVersion(context), '5') ? 'mongo' : 'mongosh'} "$MONGO_INITDB_DATABASE"`,
    env: { MONGO_INITDB_DATABASE: setting(host, 'MONGO_INITDB_DATABASE') || 'test' },
    extension: 'js',
  })
  if (!endpoint.isRelocated) reportUnmountedData(host, context, directory)
  const ready = `{"t":{"$date":"${host.clock.timestamp()}"},"s":"I",  "c":"NETWORK",  "id":23016,   "ctx":"listener","msg":"Waiting for connections","attr":{"port":${endpoint.port},"ssl":"off"}}\n`
  return code || serve(host, endpoint, ready, handleRequest)
}

function result(text: string): Reply {
  return { columns: [], rows: [[text]] }
}

function configure(
  host: Host,
  context: ContainerContext,
  argv: readonly string[],
  version: string,
): DatabaseEndpoint & { readonly requiresLogin?: boolean } {
  const isRemoved = (name: string): boolean => isRemovedOption(name, knownVersion(context))
  const options = readOptions(host.fs, argv.slice(1), isRemoved, (message) =>
    exitWith(host, `${message}\ntry 'mongod --help' for more information`, 2),
  )
  const isApplied = (name: string) =>
    /^(port|bind_ip|bind_ip_all|auth|security\.authorization)$/.test(name) ||
    (name === 'dbpath' && options.get(name) === directoryOf(argv))
  reportUnapplied(
    host,
    [...options.keys()].filter((name) => !isApplied(name)),
  )
  const hasRole = (role: string) => options.has(role) || options.get('sharding.clusterRole') === role
  const rolePort = hasRole('shardsvr') ? 27_018 : hasRole('configsvr') ? 27_019 : defaultPort
  // An expansion directive, such as `__exec`, may yield any address.
  const isComputed = [...options.keys()].some((name) => /^(net\.(bindIp(All)?\.)?)?__/.test(name))
  const isOpen = isComputed || (options.get('bind_ip_all') ?? 'false') !== 'false'
  const defaultAddress = isBefore(version, 3, 6) ? '*' : '127.0.0.1'
  const addresses = isOpen ? ['*'] : (options.get('bind_ip')?.match(/[^\s,]+/g) ?? [defaultAddress])
  // mongod skips a name that does not resolve.
  const optional = addresses.filter((address) => /[a-z]/i.test(address))
  const requiresLogin =
    (options.get('auth') ?? 'false') !== 'false' || options.get('security.authorization') === 'enabled'
  const port = Number(options.get('port') ?? rolePort)
  const movesSocket = [...options.keys()].some((name) =>
    /^(nounixsocket|unixSocketPrefix|net\.unixDomainSocket\.)/.test(name),
  )
  if (!movesSocket && !isComputed && isReadOnly(host, context, '/tmp'))
    exitWith(host, `Failed to unlink socket file /tmp/mongodb-${port}.sock: Read-only file system`, 14)
  return {
    requiresLogin,
    isRelocated: options.has('dbpath') && !isApplied('dbpath'),
    port,
    addresses,
    optional,
  }
}
