// /docker-entrypoint-initdb.d: the scripts that a database image runs once, after it initializes its data directory.
// What the simulation lacks is skipped and reported. Only a script that would really fail stops the container.
import { parseNotSupported } from '../../apimachinery/not-supported.ts'
import type { Host } from '../../simulation/host.ts'
import { type CatalogStore, type DatabaseEndpoint, listen, noRows, type RequestHandler, whenReplied } from './server.ts'
import { SkippedStatements } from './skipped-statements.ts'
import { summarize } from './sql.ts'

export const scriptDirectory = '/docker-entrypoint-initdb.d'
/** The splitter does not follow these settings, so it may misread the strings after them. */
const changesQuoting = /\bstandard_conforming_strings\s*(=|to)\s*'?(off|false)|\bno_backslash_escapes\b/i

export type InitOptions = {
  /** Whether this start initialized the data directory. */
  readonly isNew: boolean
  readonly endpoint: DatabaseEndpoint
  readonly store: CatalogStore
  readonly handleRequest: RequestHandler
  /** `sql` or `js`. */
  readonly extension: string
  /** A shell command that runs the statements on its standard input. */
  readonly client: string
  readonly env: Readonly<Record<string, string>>
  log(text: string): void
}

/** The server meanwhile accepts only local connections. Resolves with the exit code of the first script that fails, or 0. */
export async function runInitScripts(host: Host, options: InitOptions): Promise<number> {
  const { isNew, endpoint, store, log } = options
  let current: string | undefined
  const interrupted = host.resume('init-script', () => current)
  const { failedScript } = store.catalog
  if (failedScript) host.trace.reportCause({ type: 'incomplete-init', script: failedScript })
  if (!isNew && interrupted === undefined) return 0
  const all = host.fs
    .tryReaddir(scriptDirectory)
    .flatMap((name) => (name.startsWith('.') ? [] : `${scriptDirectory}/${name}`))
  const paths = all.slice(Math.max(0, all.indexOf(interrupted ?? '')))
  if (paths.length === 0) return 0
  const skipped = new SkippedStatements(host, store, log)
  let isSyntaxUncertain = false
  const handleRequest: RequestHandler = (request, client) =>
    whenReplied(options.handleRequest(request, client), (reply) => {
      if (!('error' in reply)) return reply
      const { query } = request
      const summary = reply.unsupported ?? (isSyntaxUncertain && query !== '' ? summarize(query) : undefined)
      if (summary === undefined) return reply
      isSyntaxUncertain ||= changesQuoting.test(query)
      skipped.add(summary, query)
      return noRows
    })
  const listeners = await listen(host, { ...endpoint, addresses: ['127.0.0.1'] }, handleRequest)
  store.skipped = skipped
  for (const path of paths) {
    current = path
    const code = await runScript(host, path, options, skipped)
    if (code === 0) continue
    store.update({ failedScript: path })
    return code
  }
  current = undefined
  store.skipped = undefined
  skipped.reportRest()
  for (const listener of listeners) listener.close()
  return 0
}

async function runScript(
  host: Host,
  path: string,
  { extension, client, env, log }: InitOptions,
  skipped: SkippedStatements,
): Promise<number> {
  const { fs, stdio } = host
  const skip = (what: string): number => {
    skipped.addUnread(what)
    return 0
  }
  if (extension === 'sql' && /\.sql\.(xz|zst|bz2)$/.test(path)) return skip(`The compressed script ${path}`)
  const isSourced = path.endsWith('.sh') && !fs.access(path, 'x')
  const command = Object.entries({
    '.sh': isSourced ? '. "$0"' : '"$0"',
    [`.${extension}`]: `docker_process_sql ${extension === 'js' ? '' : '< '}"$0"`,
    ...(extension === 'sql' && { '.sql.gz': 'gunzip -c "$0" | docker_process_sql' }),
  }).find(([suffix]) => path.endsWith(suffix))?.[1]
  log(`/usr/local/bin/docker-entrypoint.sh: ${command ? (isSourced ? 'sourcing' : 'running') : 'ignoring'} ${path}`)
  if (!command) return 0
  // A sourced script can use the entrypoint's functions and arrays.
  const prelude = `set -eo pipefail; docker_process_sql() { ${client} "$@"; }; psql=(docker_process_sql); mysql=(docker_process_sql); mongo=(docker_process_sql); mysql_note() { echo "$@"; }`
  let isUnsupported = false
  let code = 0
  const child = host.processes.start('bash', {
    args: ['-c', `${prelude}; ${command}`, path],
    env: { ...host.env, ...env },
    stdout: stdio.stdout,
    stderr: stdio.stderr,
    onUnsupported: ({ message }) => {
      isUnsupported ||= parseNotSupported(message) !== undefined
    },
  })
  const ended = host.signal()
  child.stdin(undefined)
  child.onExit((status) => {
    code = status.code
    ended.notify()
  })
  await ended.wait()
  return code !== 0 && isUnsupported ? skip(`The rest of ${path}`) : code
}
