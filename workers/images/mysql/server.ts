// mysqld, with what the image's entrypoint does on an empty data directory.

import type { Host } from '../../simulation/host.ts'
import { reportNoEffect } from '../../simulation/unsupported.ts'
import type { Behavior, ContainerContext } from '../behavior.ts'
import { allPrivileges, mayEnter } from '../database/access.ts'
import { reportRejectedLogin, reportUnmountedData } from '../database/causes.ts'
import { skipsEntrypoint } from '../database/entrypoint.ts'
import { runInitScripts } from '../database/init-scripts.ts'
import { mysqlLayout } from '../database/layouts.ts'
import { lockFile } from '../database/lock-file.ts'
import { isReadOnly } from '../database/read-only.ts'
import {
  type Catalog,
  CatalogStore,
  type DatabaseEndpoint,
  fileNameOf,
  grantKey,
  initialize,
  noRows,
  type RequestHandler,
  readCatalog,
  type Session,
  serve,
  setting,
} from '../database/server.ts'
import { SkippedStatements } from '../database/skipped-statements.ts'
import { runSql, type SqlDialect } from '../database/sql.ts'
import { Splitter } from '../database/statements.ts'
import { readOnce, sleepUntil, startTimeMs, startUp } from '../resume.ts'
import { exitWith, rejectHelp, reportUnapplied } from '../server-flags.ts'
import { imageVersion, isBefore, isKnownFrom, knownVersion } from '../version.ts'
import { accountFor } from './accounts.ts'
import { directoryOf } from './directory.ts'
import { readOptions } from './settings.ts'

export const socketName = 'mysqld.sock'
export const defaultVersion = '9.5.0'

const dialect: SqlDialect = {
  name: 'mysql',
  verbs:
    'alter|analyze|begin|binlog|cache|call|change|charset|check|checksum|clone|commit|connect|create|deallocate|delete|desc|describe|do|drop|execute|explain|flush|get|grant|handler|help|import|insert|install|kill|load|lock|nopager|notee|nowarning|optimize|pager|prepare|prompt|purge|release|rename|repair|replace|reset|resignal|restart|revoke|rollback|savepoint|select|set|show|shutdown|signal|start|status|stop|system|table|tee|truncate|uninstall|unlock|update|use|values|warnings|with|xa',
  columnOf: (expression) => expression.replaceAll("'", ''),
  syntaxError: (near) =>
    `ERROR 1064 (42000): You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '${near}'`,
  existsError: (_kind, name) => `ERROR 1007 (HY000): Can't create database '${name}'; database exists`,
  missingError: (_kind, name) => `ERROR 1008 (HY000): Can't drop database '${name}'; database doesn't exist`,
}

type Configuration = DatabaseEndpoint & {
  readonly skipsGrantTables?: boolean
  readonly ignoresDirectories?: boolean
  readonly initFile?: string
}

const systemDatabases = ['information_schema', 'mysql', 'performance_schema', 'sys']
const hasFiles = '--initialize specified but the data directory has files in it. Aborting.'
const passwordVariables = ['MYSQL_ROOT_PASSWORD', 'MYSQL_ALLOW_EMPTY_PASSWORD', 'MYSQL_RANDOM_ROOT_PASSWORD']

export const mysqld: Behavior = (argv, context) => async (host) => {
  const { stdout, error: printError } = host.stdio
  rejectHelp(host, argv)
  const version = imageVersion(context, defaultVersion)
  if (argv.includes('--version') || argv.includes('-V'))
    return stdout(`/usr/sbin/mysqld  Ver ${version} for Linux on x86_64 (MySQL Community Server - GPL)\n`)
  const stamp = () => host.clock.timestamp().replace('T', ' ').replace('Z', '+00:00')
  const note = (text: string) => stdout(`${stamp()} [Note] ${isDirect ? '[Server]' : '[Entrypoint]:'} ${text}\n`)
  const fail = (text: string): number => {
    printError(`${stamp()} [ERROR] ${text}\n`)
    return 1
  }
  const known = knownVersion(context)
  const isDirect = skipsEntrypoint(context)
  if (!isDirect) note(`Entrypoint script for MySQL Server ${version}-1.el9 started.`)
  const directory = directoryOf(argv)
  const endpoint = readOnce(host, 'endpoint', () =>
    configure(
      host,
      context,
      argv,
      version,
      known,
      (message) => exitWith(host, `${stamp()} [ERROR] [Server] ${message}`),
      (message) => printError(`${stamp()} [Warning] [Server] ${message}\n`),
    ),
  )
  let hasRunInitFile: boolean =
    host.resume('init-file', () => (endpoint.initFile ? hasRunInitFile : undefined)) ?? false
  const isNew = !host.fs.access(`${directory}/ibdata1`)
  if (isNew && isDirect && !endpoint.isRelocated && !argv.some((arg) => /^(--initialize|-I$)/.test(arg))) {
    host.trace.reportCause({ type: 'skipped-entrypoint', server: 'mysqld', isFatal: true })
    return fail(
      isBefore(version, 8)
        ? "Fatal error: Can't open and lock privilege tables: Table 'mysql.user' doesn't exist"
        : '[MY-011011] [Server] Failed to find valid data directory.',
    )
  }
  // Only the entrypoint reads the variables and runs the init scripts. mysqld itself creates root, and exits.
  const onlyInitializes =
    isDirect && known !== undefined && argv.some((arg) => /^--initialize([-_]insecure)?$/.test(arg))
  if (onlyInitializes && !isNew) return fail(hasFiles)
  if (isNew) {
    const mayInitializeAnywhere = known === undefined ? /^5\.[56]/.test(version) : !isKnownFrom(known, '5.7')
    const problem =
      (!onlyInitializes && variableProblem(host)) ||
      (!mayInitializeAnywhere && directoryProblem(host, argv, version, endpoint))
    if (problem) return fail(problem)
    note('Initializing database files')
    await sleepUntil(host, startTimeMs(host) + 6_000)
    const isRandom = onlyInitializes ? argv.includes('--initialize') : setting(host, 'MYSQL_RANDOM_ROOT_PASSWORD')
    const random = isRandom ? host.random.hex(32) : ''
    const rootPassword = onlyInitializes ? random : random || setting(host, 'MYSQL_ROOT_PASSWORD')
    const isInterrupted = /^.+\r?\n$/.test(rootPassword) && usesOptionFile(known)
    const hasOnlyRoot = onlyInitializes || isInterrupted
    const catalog: Catalog = hasOnlyRoot
      ? { passwords: [['root', rootPassword]], databases: systemDatabases }
      : catalogOf(host, random)
    const layout = mysqlLayout(version, hasOnlyRoot ? '' : fileNameOf(setting(host, 'MYSQL_DATABASE')))
    const error = initialize(host, directory, catalog, 'ibdata1', 'initialized', layout)
    if (error)
      return fail(
        `mysqld: Can't create/write to file '${directory}/ibdata1' (OS errno ${error.errno} - ${error.message})`,
      )
    note('Database files initialized')
    if (isInterrupted) {
      host.trace.reportCause({ type: 'password-newline', user: 'root' })
      const step = firstClientStep(host)
      note(step ?? 'Stopping temporary server')
      printError(`${step ? 'mysql' : 'mysqladmin'}: [ERROR] unknown option '--"'.\n`)
      return step ? 1 : fail('[Entrypoint]: Unable to shut down server.')
    }
    if (random)
      note(
        `${onlyInitializes ? 'A temporary password is generated for root@localhost' : 'GENERATED ROOT PASSWORD'}: ${random}`,
      )
  }
  const reportLock = () => fail('[MY-012574] [InnoDB] Unable to lock ./ibdata1 error: 11')
  if (!(await lockFile(host, `${directory}/ibdata1`, 100_000, reportLock))) return reportLock()
  context.chargeMemory(410 << 20)
  await (isNew ? host.clock.sleep(1_500) : startUp(host, 1_500))
  const store = new CatalogStore(host, directory, readCatalog(host, directory) ?? catalogOf(host, ''))
  const sessionOf = (user: string, database: string, clientHost = 'localhost'): Session => ({
    clientHost,
    skipsGrantTables: endpoint.skipsGrantTables,
    host,
    store,
    user,
    database,
    majorVersion: Number.parseInt(version, 10),
    tableFile: (name) => `${directory}/${fileNameOf(name)}/tables.ibd`,
    functions: {
      'version()': version,
      'now()': stamp().slice(0, 19),
      'database()': database || 'NULL',
      '@@hostname': host.hostname,
      '@@version': version,
    },
  })
  const handleRequest: RequestHandler = (request, client) => {
    const { user, password, database, query } = request
    const { catalog } = store
    const account = `'${user}'@'${client.isLocal ? 'localhost' : client.address}'`
    // The original also runs its init file before the init scripts, which may rely on it.
    const awaitsInitFile = store.isInitializing && Boolean(endpoint.initFile)
    const isOpen = endpoint.skipsGrantTables || awaitsInitFile
    if (!isOpen && accountFor(catalog.passwords, user, client)?.[1] !== password && !store.assumesAccount(user)) {
      reportRejectedLogin(host, catalog, request, client, isNew)
      return {
        error: `ERROR 1045 (28000): Access denied for user ${account} (using password: ${password ? 'YES' : 'NO'})`,
      }
    }
    const isChecked = !isOpen && catalog.grants && database && !/^(information|performance)_schema$/i.test(database)
    if (isChecked && !mayEnter({ store, user, database })) {
      const scope = accountFor(catalog.passwords, user, client)?.[2] ?? '%'
      return { error: `ERROR 1044 (42000): Access denied for user '${user}'@'${scope}' to database '${database}'` }
    }
    if (database && !awaitsInitFile && !store.acceptsDatabase(database))
      return { error: `ERROR 1049 (42000): Unknown database '${database}'` }
    if (query === '') return noRows
    if (/^show\s+databases$/i.test(query))
      return { columns: ['Database'], rows: [...catalog.databases].sort().map((name) => [name]) }
    return runSql(query, dialect, sessionOf(user, database, client.isLocal ? 'localhost' : client.address))
  }
  const client = 'MYSQL_PWD=$MYSQL_ROOT_PASSWORD mysql --no-defaults -hlocalhost -uroot --database="$MYSQL_DATABASE"'
  const env = {
    MYSQL_ROOT_PASSWORD: store.catalog.passwords[0]?.[1] ?? '',
    MYSQL_DATABASE: setting(host, 'MYSQL_DATABASE'),
  }
  const code = await runInitScripts(host, {
    isNew: isNew && !onlyInitializes,
    endpoint,
    store,
    handleRequest,
    client,
    env,
    extension: 'sql',
    log: note,
  })
  if (code === 0 && endpoint.initFile && !hasRunInitFile)
    await runInitFile(endpoint.initFile, sessionOf('root', ''), note)
  hasRunInitFile = true
  if (onlyInitializes) return 0
  if (!endpoint.isRelocated) reportUnmountedData(host, context, directory)
  const ready = `${stamp()} 0 [System] [MY-010931] [Server] /usr/sbin/mysqld: ready for connections. Version: '${version}'  socket: '/var/run/mysqld/mysqld.sock'  port: ${endpoint.port}  MySQL Community Server - GPL.\n`
  return code || serve(host, endpoint, ready, handleRequest)
}

/** `--init-file` runs at every start. Unlike MySQL: an error in it is only reported. */
async function runInitFile(path: string, session: Session, log: (text: string) => void): Promise<void> {
  const { host, store } = session
  let { database } = session
  const skipped = new SkippedStatements(host, store, log)
  const text = host.fs.tryRead(path)
  if (text === undefined) reportNoEffect(host, `The unreadable init file ${path}`, log)
  for (const query of new Splitter('mysql').split(text ?? '')) {
    const used = /^use\s+`?([^\s`]+)/i.exec(query)?.[1]
    database = used ?? database
    const reply = used ? noRows : await runSql(query, dialect, { ...session, database })
    if ('caveat' in reply) log(`${path}: ${reply.caveat}`)
    if (!('error' in reply)) continue
    if (reply.unsupported === undefined) {
      log(`${path}: ${reply.error}`)
      host.trace.reportCause({ type: 'ignored-init-error', error: reply.error })
    } else skipped.add(reply.unsupported, query)
  }
  skipped.reportRest()
}

function configure(
  host: Host,
  context: ContainerContext,
  argv: readonly string[],
  version: string,
  known: string | undefined,
  fail: (message: string) => never,
  warn: (message: string) => void,
): Configuration {
  const options = readOptions(host, argv.slice(1), version, known, fail)
  checkRuntimeFiles(host, context, options, fail)
  const isApplied = (name: string) =>
    /^(port|bind-address|skip-networking|skip-grant-tables|init-file|initialize(-insecure)?|ignore-db-dir|user)$/.test(
      name,
    ) ||
    (name === 'datadir' && options.get(name) === directoryOf(argv))
  reportUnapplied(
    host,
    [...options.keys()].filter((name) => !isApplied(name)),
    warn,
  )
  const isOn = (name: string) => options.has(name) && !/^(0|off|false)$/i.test(options.get(name) ?? '')
  return {
    port: Number(options.get('port') ?? host.env['MYSQL_TCP_PORT']) || 3306,
    addresses: isOn('skip-networking') ? [] : (options.get('bind-address') ?? '*').split(','),
    socket: socketName,
    isRelocated: options.has('datadir') && !isApplied('datadir'),
    skipsGrantTables: isOn('skip-grant-tables'),
    ignoresDirectories: options.has('ignore-db-dir'),
    initFile: options.get('init-file') ?? '',
  }
}

/** The image's my.cnf puts the socket in /var/run/mysqld. Without that file, it is in the data directory. */
function checkRuntimeFiles(
  host: Host,
  context: ContainerContext,
  options: ReadonlyMap<string, string | undefined>,
  fail: (message: string) => never,
): void {
  const [temporary = ''] = (options.get('tmpdir') || host.env['TMPDIR'] || '/tmp').split(':')
  if (isReadOnly(host, context, temporary))
    fail(`Can't create/write to file '${temporary}/ibXXXXXX' (OS errno 30 - Read-only file system)`)
  const hasOwnDefaults =
    host.args.some((arg) => /^--(defaults-file|no-defaults|initialize)/.test(arg)) ||
    host.fs.access('/etc/my.cnf') ||
    context.config.mounts.some(({ containerPath }) => /^\/etc\/mysql(\/my\.cnf)?$/.test(containerPath))
  if (!hasOwnDefaults && !options.has('socket') && isReadOnly(host, context, '/var/run/mysqld'))
    fail('Could not create unix socket lock file /var/run/mysqld/mysqld.sock.lock: Read-only file system')
}

/**
 * Since October 2019, the entrypoint gives its clients the root password in quotes in an option file (`_mysql_passfile` in
 * docker-library/mysql). After a newline, the closing quote is read as an option. Root has its password by then.
 */
function usesOptionFile(known: string | undefined): boolean {
  return isKnownFrom(known, '8.0.18') || (isKnownFrom(known, '5.7.28') && known?.startsWith('5.') === true)
}

/** What the entrypoint first does as root with that password. Unlike the original: init scripts do not count. */
function firstClientStep(host: Host): string | undefined {
  const [database, user, password] = ['DATABASE', 'USER', 'PASSWORD'].map((name) => setting(host, `MYSQL_${name}`))
  if (database) return `Creating database ${database}`
  return user && password ? `Creating user ${user}` : undefined
}

function variableProblem(host: Host): string | undefined {
  if (!passwordVariables.some((name) => setting(host, name))) {
    host.trace.reportCause({ type: 'no-database-password', variable: 'MYSQL_ROOT_PASSWORD' })
    return `[Entrypoint]: Database is uninitialized and password option is not specified\n    You need to specify one of the following as an environment variable:${passwordVariables.map((name) => `\n    - ${name}`).join('')}`
  }
  if (setting(host, 'MYSQL_USER') === 'root')
    return '[Entrypoint]: MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user'
  return undefined
}

/** 5.7 needs --ignore-db-dir for lost+found, and later releases skip that by themselves. */
function directoryProblem(
  host: Host,
  argv: readonly string[],
  version: string,
  { ignoresDirectories }: Configuration,
): string | undefined {
  const isIgnored = (name: string) =>
    name.startsWith('.') || (name === 'lost+found' && (!version.startsWith('5.') || ignoresDirectories))
  const directory = directoryOf(argv)
  const found = host.fs.tryReaddir(directory).filter((name) => !isIgnored(name))
  if (found.join() === 'lost+found')
    host.trace.reportCause({ type: 'lost-and-found', directory, setting: '--ignore-db-dir=lost+found' })
  return found.length === 0 ? undefined : hasFiles
}

function catalogOf(host: Host, randomPassword: string): Catalog {
  const [user = '', password = '', database = ''] = ['USER', 'PASSWORD', 'DATABASE'].map((name) =>
    setting(host, `MYSQL_${name}`),
  )
  return {
    passwords: [
      ['root', randomPassword || setting(host, 'MYSQL_ROOT_PASSWORD')],
      ...(user && password ? [[user, password] as const] : []),
    ],
    databases: [...systemDatabases, database].filter(Boolean),
    grants: Object.fromEntries(
      user && database ? allPrivileges.map((one) => [grantKey(user, one, database, '*'), true]) : [],
    ),
  }
}
