// postgres, with what the image's entrypoint does on an empty data directory.

import { attempt } from '../../os/fs/errno.ts'
import type { Host } from '../../simulation/host.ts'
import type { Behavior, ContainerContext } from '../behavior.ts'
import { databaseOwner, postgresAllows } from '../database/access.ts'
import { reportRejectedLogin, reportUnmountedData } from '../database/causes.ts'
import { skipsEntrypoint } from '../database/entrypoint.ts'
import { runInitScripts } from '../database/init-scripts.ts'
import { postgresLayout } from '../database/layouts.ts'
import { isReadOnly } from '../database/read-only.ts'
import {
  type Catalog,
  CatalogStore,
  type DatabaseEndpoint,
  fileNameOf,
  initialize,
  noRows,
  type RequestHandler,
  readCatalog,
  serve,
  setting,
} from '../database/server.ts'
import { runSql, type SqlDialect } from '../database/sql.ts'
import { readOnce, startUp } from '../resume.ts'
import { exitWith, rejectHelp, reportUnapplied } from '../server-flags.ts'
import { imageVersion, isBefore, knownVersion, oldestVersion } from '../version.ts'
import { checkOwner, checkStart } from './check-start.ts'
import { directoryOf } from './directory.ts'
import { defaultRules, mayWaivePassword } from './host-rules.ts'
import { listDatabases } from './list-databases.ts'
import { listRoles } from './list-roles.ts'
import { defaultConfig, type Parameter, parseArguments, readConfig } from './settings.ts'

export const defaultVersion = '18.1'

const dialect: SqlDialect = {
  name: 'postgres',
  verbs:
    'abort|alter|analyse|analyze|begin|call|checkpoint|close|cluster|comment|commit|copy|create|deallocate|declare|delete|discard|do|drop|end|execute|explain|fetch|grant|import|insert|listen|load|lock|merge|move|notify|prepare|reassign|refresh|reindex|release|reset|revoke|rollback|savepoint|security|select|set|show|start|table|truncate|unlisten|update|vacuum|values|with',
  columnOf: (expression) => /^[a-z_]+/.exec(expression.toLowerCase())?.[0] ?? '?column?',
  syntaxError: (near) => `ERROR:  syntax error at ${near ? `or near "${near}"` : 'end of input'}`,
  existsError: (kind, name) => `ERROR:  ${kind} "${name}" already exists`,
  missingError: (kind, name) => `ERROR:  ${kind} "${name}" does not exist`,
}

export function socketName(port: number | string): string {
  return `.s.PGSQL.${port}`
}

export const postgres: Behavior = (argv, context) => async (host) => {
  const { stdout, error: printError } = host.stdio
  rejectHelp(host, argv)
  const version = imageVersion(context, defaultVersion)
  if (argv[1] === '--version' || argv[1] === '-V') return stdout(`postgres (PostgreSQL) ${version}\n`)
  const major = /^9\.\d+|^\d+/.exec(version)?.[0] ?? ''
  const data = directoryOf(host, context)
  const initialCatalog = catalogOf(host, context, version)
  const { isVersionGuessed, isOpen: needsNoPassword } = initialCatalog
  if (isVersionGuessed || (needsNoPassword && !host.env['POSTGRES_HOST_AUTH_METHOD'] && !trustsByDefault(version)))
    host.trace.reportCause({ type: 'guessed-version', version })
  const stamp = () => `${host.clock.microTimestamp().slice(0, 23).replace('T', ' ')} UTC [1]`
  const fail = (text: string): number => {
    printError(text)
    return 1
  }
  const fatal = (message: string): never => exitWith(host, `${stamp()} FATAL:  ${message}`)
  const flags = parseArguments(argv.slice(1), knownVersion(context), fatal)
  const isRelocated = flags.some(([name, value]) => /^(-D|data_directory|config_file)$/.test(name) && value !== data)
  checkStart(host, context, data, isRelocated)
  const initialRules = defaultRules(hostMethod(host, version))
  let rulesFile = `${data}/pg_hba.conf`
  const isNew = !host.fs.access(`${data}/PG_VERSION`)
  if (isNew) {
    if (!setting(host, 'POSTGRES_PASSWORD') && !needsNoPassword) {
      host.trace.reportCause({ type: 'no-database-password', variable: 'POSTGRES_PASSWORD' })
      return fail(passwordMissing)
    }
    stdout(
      'The files belonging to this database system will be owned by user "postgres".\nThis user must also own the server process.\n\n',
    )
    const found = host.fs.tryReaddir(data)
    if (found.join() === 'lost+found')
      host.trace.reportCause({ type: 'lost-and-found', directory: data, setting: `PGDATA=${data}/pgdata` })
    if (found.length > 0) return fail(notEmpty(data, found))
    if (!skipsEntrypoint(context)) checkOwner(host, context, data)
    stdout(`fixing permissions on existing directory ${data} ... ok\ncreating subdirectories ... ok\n`)
    await host.clock.sleep(2_500)
    const error = initialize(host, data, initialCatalog, 'PG_VERSION', `${major}\n`, postgresLayout(version))
    if (error) return fail(`initdb: error: could not create directory "${data}/pg_wal": ${error.message}\n`)
    attempt(() => {
      host.fs.writeFile(`${data}/postgresql.conf`, defaultConfig)
      host.fs.writeFile(rulesFile, initialRules)
    })
  } else stdout('\nPostgreSQL Database directory appears to contain a database; Skipping initialization\n\n')
  const stored = readCatalog(host, data)
  const written = host.fs.tryRead(`${data}/PG_VERSION`)?.trim()
  if (stored && written !== major && !isVersionGuessed && !stored.isVersionGuessed) {
    if (written) host.trace.reportCause({ type: 'data-version', written, running: major })
    return fail(
      `${stamp()} FATAL:  database files are incompatible with server\n${stamp()} DETAIL:  The data directory was initialized by PostgreSQL version ${written}, which is not compatible with this version ${version}.\n`,
    )
  }
  context.chargeMemory(38 << 20)
  await (isNew ? host.clock.sleep(400) : startUp(host, 400))
  const store = new CatalogStore(host, data, stored ?? initialCatalog)
  const handleRequest: RequestHandler = (request, client) => {
    const { user, password, database, query } = request
    const { catalog } = store
    // The image's pg_hba.conf trusts the socket and the loopback address.
    const isOpen = catalog.isOpen || client.isLocal
    const account = catalog.passwords.find(([name]) => name === user)
    const isVerified = isOpen || (password !== '' && account?.[1] === password)
    const isWaived =
      !isVerified && mayWaivePassword(host.fs.tryRead(rulesFile) ?? '', { user, database, address: client.address })
    if (isWaived) store.reportSkippedCheck(`The password check for clients that ${rulesFile} may admit without one`)
    if (isVerified || isWaived) {
      if (!account && !store.assumesAccount(user)) return { error: `FATAL:  role "${user}" does not exist` }
    } else if (password === '') return { error: 'fe_sendauth: no password supplied' }
    else if (!store.assumesAccount(user)) {
      reportRejectedLogin(host, catalog, request, client, isNew)
      return { error: `FATAL:  password authentication failed for user "${user}"` }
    }
    if (!store.acceptsDatabase(database)) return { error: `FATAL:  database "${database}" does not exist` }
    const caller = { store, user, database }
    if (catalog.grants && !postgresAllows(caller, 'connect', '', databaseOwner(caller), true))
      return {
        error: `FATAL:  permission denied for database "${database}"\nDETAIL:  User does not have CONNECT privilege.`,
      }
    if (query === '') return noRows
    const majorVersion = Number(major)
    if (/^\\l(ist)?;?$/.test(query)) return listDatabases(catalog, majorVersion)
    if (/^\\d[ug]\+?;?$/.test(query)) return listRoles(catalog, majorVersion, query.includes('+'))
    const tableFile = (name: string): string => `${data}/base/${fileNameOf(name)}/tables.db`
    const functions = {
      'version()': `PostgreSQL ${version} on x86_64-pc-linux-gnu`,
      'now()': `${stamp().slice(0, 23)}+00`,
      'current_database()': database,
      current_user: user,
    }
    return runSql(query, dialect, { host, store, user, database, majorVersion, functions, tableFile })
  }
  const defaultPort = Number(host.env['PGPORT'] || 5432)
  const user = setting(host, 'POSTGRES_USER') || 'postgres'
  const code = await runInitScripts(host, {
    isNew,
    endpoint: { port: defaultPort, addresses: [], socket: socketName(defaultPort) },
    store,
    handleRequest,
    client: 'PGHOST= PGHOSTADDR= psql -v ON_ERROR_STOP=1 --username "$POSTGRES_USER" --dbname "$POSTGRES_DB"',
    env: { POSTGRES_USER: user, POSTGRES_DB: setting(host, 'POSTGRES_DB') || user },
    log: (text) => stdout(`${text}\n`),
    extension: 'sql',
  })
  if (code !== 0) return code
  if (isNew) stdout('\nPostgreSQL init process complete; ready for start up.\n\n')
  const warn = (message: string) => printError(`${stamp()} WARNING:  ${message}\n`)
  if (data !== (host.env['PGDATA'] ?? data) && knownVersion(context) === undefined)
    warn(
      `The data is in ${data}, but the real image of PostgreSQL 18 exits if it finds a volume or data there. Mount /var/lib/postgresql, set PGDATA, or use postgres:17.`,
    )
  const endpoint = readOnce(host, 'endpoint', () =>
    configure(host, context, data, flags, defaultPort, initialRules, fatal, warn),
  )
  rulesFile = endpoint.rulesFile ?? rulesFile
  if ((host.fs.tryRead(rulesFile) ?? initialRules) !== initialRules) host.trace.reportCause({ type: 'unchecked-login' })
  if (!endpoint.isRelocated) reportUnmountedData(host, context, data)
  const listening = endpoint.addresses.map(
    (address) =>
      `${stamp()} LOG:  listening on IPv4 address "${address.replace('*', '0.0.0.0').replace('localhost', '127.0.0.1')}", port ${endpoint.port}\n`,
  )
  return serve(
    host,
    endpoint,
    `${listening.join('')}${stamp()} LOG:  database system is ready to accept connections\n`,
    handleRequest,
  )
}

/** Reads the configuration, which the init scripts may have changed. The command line overrides it. */
function configure(
  host: Host,
  context: ContainerContext,
  directory: string,
  flags: readonly Parameter[],
  defaultPort: number,
  initialRules: string,
  fatal: (message: string) => never,
  warn: (message: string) => void,
): DatabaseEndpoint & { readonly rulesFile?: string } {
  const { fs } = host
  const given = new Map(flags).get('-D')
  const data = given && fs.access(`${given}/postgresql.conf`) ? given : directory
  const file = new Map(flags).get('config_file')
  const known = knownVersion(context)
  // Release 0.3.0 wrote no configuration files.
  const configured: Parameter[] =
    file || fs.access(`${data}/postgresql.conf`)
      ? readConfig(fs, file ?? `${data}/postgresql.conf`, known, fatal)
      : [['listen_addresses', '*']]
  const autoFile = `${directory}/postgresql.auto.conf`
  const parameters = new Map([
    ...configured,
    ...(fs.access(autoFile) ? readConfig(fs, autoFile, known, fatal) : []),
    ...flags,
  ])
  const names = [...parameters.keys()].filter((name) => !/^(port|listen_addresses|config_file)$/.test(name))
  const isHbaEdited = (fs.tryRead(`${data}/pg_hba.conf`) ?? initialRules) !== initialRules
  reportUnapplied(host, isHbaEdited ? [...names, 'pg_hba.conf'] : names, warn)
  const port = Number(parameters.get('port') ?? defaultPort)
  if (
    !parameters.has('unix_socket_directories') &&
    !parameters.has('-k') &&
    isReadOnly(host, context, '/var/run/postgresql')
  )
    fatal(`could not create lock file "/var/run/postgresql/${socketName(port)}.lock": Read-only file system`)
  const addresses = (parameters.get('listen_addresses') ?? 'localhost').match(/[^\s,'"]+/g) ?? []
  const rulesFile = parameters.get('hba_file') ?? `${data}/pg_hba.conf`
  return {
    port,
    addresses,
    optional: addresses,
    socket: socketName(port),
    rulesFile,
    isRelocated: given !== undefined || parameters.has('data_directory'),
  }
}

/** The method of the rule for remote clients. The catalog records `trust`. */
function hostMethod({ env }: Host, version: string): string {
  const given = env['POSTGRES_HOST_AUTH_METHOD']
  if (given && given !== 'trust') return given
  return isBefore(version, 14) ? 'md5' : 'scram-sha-256'
}

function catalogOf(host: Host, context: ContainerContext, version: string): Catalog {
  const user = setting(host, 'POSTGRES_USER') || 'postgres'
  return {
    // The entrypoint passes it in a file, of which initdb keeps the first line (`get_su_pwd` in initdb.c).
    passwords: [[user, setting(host, 'POSTGRES_PASSWORD').replace(/\r*(\n.*)?$/s, '')]],
    databases: [...new Set(['postgres', 'template1', setting(host, 'POSTGRES_DB') || user])],
    grants: {},
    isOpen:
      host.env['POSTGRES_HOST_AUTH_METHOD'] === 'trust' ||
      (!setting(host, 'POSTGRES_PASSWORD') && trustsByDefault(oldestVersion(context, version))),
    // Before 10, a major version has two numbers.
    ...(['', '9'].some((known) => known === knownVersion(context)) && { isVersionGuessed: true }),
  }
}

/** The image requires a password from these minor releases on. Older ones trust every client if there is none. */
const firstStrictRelease: Readonly<Record<string, number>> = { '9.4': 26, '9.5': 21, '9.6': 17, 10: 12, 11: 7, 12: 2 }

function trustsByDefault(version: string): boolean {
  const [, major = '', minor] = /^(9\.\d+|\d+)(?:\.(\d+))?/.exec(version) ?? []
  return isBefore(version, 9, 4) || Number(minor) < (firstStrictRelease[major] ?? 0)
}

function notEmpty(data: string, names: readonly string[]): string {
  const advice = names.includes('lost+found')
    ? 'detail: It contains a lost+found directory, perhaps due to it being a mount point.\ninitdb: hint: Using a mount point directly as the data directory is not recommended.\nCreate a subdirectory under the mount point.'
    : `hint: If you want to create a new database system, either remove or empty the directory "${data}" or run initdb with an argument other than "${data}".`
  return `initdb: error: directory "${data}" exists but is not empty\ninitdb: ${advice}\n`
}

const passwordMissing = `Error: Database is uninitialized and superuser password is not specified.
       You must specify POSTGRES_PASSWORD to a non-empty value for the
       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".

       You may also use "POSTGRES_HOST_AUTH_METHOD=trust" to allow all
       connections without a password. This is *not* recommended.

       See PostgreSQL documentation about "trust":
       https://www.postgresql.org/docs/current/auth-trust.html
`
