// nginx's master process: it loads the configuration, opens the ports and reloads on SIGHUP.

import { byteLength } from '../../apimachinery/bytes-in-text.ts'
import { interned } from '../../apimachinery/interned.ts'
import { accessLogDate } from '../../apimachinery/log-dates.ts'
import { getopt, OptionError } from '../../lib/flags/getopt.ts'
import { attempt, ErrnoError } from '../../os/fs/errno.ts'
import { lookUp } from '../../os/net/name-lookup.ts'
import type { Http, HttpResponse } from '../../protocols/http.ts'
import { hasStandInLayer } from '../../protocols/registry.ts'
import type { Host, Listener, Program, ServerExchange } from '../../simulation/host.ts'
import { idleProgram } from '../../simulation/idle-program.ts'
import { NetworkError } from '../../simulation/network-error.ts'
import { reportNoEffect } from '../../simulation/unsupported.ts'
import type { ContainerContext } from '../behavior.ts'
import { exitsAsDaemon } from '../daemon-mode.ts'
import { asWorker } from '../http-server.ts'
import { clientOf, plainPortResponse, stopOnInterrupt } from '../serve.ts'
import { imageVersion } from '../version.ts'
import { createRuntimeFiles, type NginxConfig, readConfig, restoreConfig } from './config.ts'
import { errorLines, logError, openLogs, writeTo } from './logs.ts'
import { redirectDirectives } from './redirects.ts'
import { errorPage, handle, page, type Site, type Visit } from './requests.ts'
import { ConfigError, failedCall, OpenError } from './syntax.ts'

export const workerUid = 101

const signals: Readonly<Record<string, string>> = { stop: 'TERM', quit: 'QUIT', reload: 'HUP', reopen: 'USR1' }
const bindErrors: Readonly<Record<string, string>> = {
  denied: '13: Permission denied',
  'no-address': '99: Cannot assign requested address',
}

const optionSpec = { flags: 'c= g= s= t T v V q', harmless: 'e= p=' }

function log(site: Site, level: string, ...lines: readonly string[]): void {
  logError(site, [], level, ...lines)
}

type NginxContext = Pick<ContainerContext, 'imageLabels' | 'uid' | 'readOnlyFiles' | 'changeFiles' | 'mountHiding'> &
  // Absent for Debian's package.
  Partial<Pick<ContainerContext, 'config'>>

export const nginx =
  (argv: readonly string[], context: NginxContext): Program =>
  async (host) => {
    const { error: printError } = host.stdio
    const running: { site?: Site } = {}
    let isTest = false
    let path = '/etc/nginx/nginx.conf'
    try {
      const options = getopt(argv.slice(1), optionSpec)
      if (options.operands.length > 0) throw new ConfigError(`invalid option: "${options.operands[0]}"`)
      if (options.has('v', 'V')) return printError(`nginx version: nginx/${versionOf(context)}\n`)
      isTest = options.has('t', 'T')
      path = options.get('c') ?? path
      const signal = options.get('s')
      if (signal !== undefined && !Object.hasOwn(signals, signal))
        throw new ConfigError(`invalid option: "-s ${signal}"`)
      const saved = host.resume('nginx', () => running.site && saveSite(context, running.site))
      const config = saved
        ? restoreConfig(context.readOnlyFiles, path, new Map(saved.files))
        : readConfig(context.readOnlyFiles, path)
      const addresses =
        config.hosts.size === 0 ? noAddresses : saved ? new Map(saved.addresses) : await resolveHosts(host, config)
      if (signal !== undefined) return sendSignal(host, config, signals[signal] ?? '')
      if (!isTest) {
        const site = Object.assign(siteOf(host, context, config, addresses), saved?.counts)
        // A build step that was skipped may have added the directive.
        const isDaemon =
          config.isDaemon && !/daemon\s+['"]?off/i.test(options.get('g') ?? '') && !hasStandInLayer(context.imageLabels)
        return await serve(host, context, { argv, path, isDaemon }, site, running)
      }
      if (!options.has('q'))
        printError(
          `nginx: the configuration file ${path} syntax is ok\nnginx: configuration file ${path} test is successful\n`,
        )
      if (options.has('T'))
        for (const [file, text] of config.files) host.stdio.stdout(`# configuration file ${file}:\n${text}\n`)
      return 0
    } catch (error) {
      if (!(error instanceof ConfigError || error instanceof OptionError)) throw error
      const mountPath = error instanceof OpenError && context.mountHiding?.(error.path)
      if (mountPath) host.trace.reportCause({ type: 'hidden-file', file: error.path, mountPath })
      printError(errorLines(host, 'emerg', error.message))
      printError(`nginx: [emerg] ${error.message}\n${isTest ? `nginx: configuration file ${path} test failed\n` : ''}`)
      return 1
    }
  }

const versionOf = (context: NginxContext): string => imageVersion(context, '1.29.3')

const noAddresses: Site['addresses'] = new Map()

type SavedSite = {
  readonly files: readonly (readonly [string, string])[]
  readonly addresses: readonly (readonly [string, readonly string[]])[]
  /** Absent in checkpoints of release 0.3.0. */
  readonly counts?: Pick<Site, 'proxiedCount' | 'requestCount'>
}

/** nginx keeps its configuration and the addresses of its upstreams until a reload, also across a checkpoint. */
function saveSite({ readOnlyFiles: fs }: NginxContext, site: Site): SavedSite | undefined {
  const { config, addresses, proxiedCount, requestCount } = site
  const files = [...config.files]
  const isPristine = fs.root.mount.readOnly && !fs.root.mount.submounts
  return isPristine && addresses.size === 0
    ? undefined
    : { files, addresses: [...addresses], counts: { proxiedCount, requestCount } }
}

async function resolveHosts(host: Host, { hosts }: NginxConfig): Promise<Site['addresses']> {
  const addresses = new Map<string, readonly string[]>()
  for (const [name, problem] of hosts) {
    const lookup = await lookUp(host, name)
    if (!lookup.found) throw new ConfigError(problem)
    addresses.set(name, lookup.addresses)
  }
  return addresses
}

function siteOf(host: Host, context: NginxContext, config: NginxConfig, addresses: Site['addresses']): Site {
  for (const { name, at } of config.unapplied) {
    if (redirectDirectives.includes(name)) continue
    reportNoEffect(host, `the "${name}" directive`, (text) =>
      host.stdio.error(errorLines(host, 'warn', `${text} in ${at}`)),
    )
  }
  // A package, or a build step that was skipped, may have prepared a directory that is missing here.
  const isFatal = (): boolean => context.config !== undefined && !hasStandInLayer(context.imageLabels)
  const lacked =
    context.uid === 0 && !config.hasRootWorkers && ['SETGID', 'SETUID'].find((name) => !context.readOnlyFiles.can(name))
  const files = () => asWorker(context.readOnlyFiles, workerUid)
  return {
    version: versionOf(context),
    host,
    config,
    addresses,
    files,
    logs: openLogs(host, context.readOnlyFiles, config, isFatal),
    workerError: lacked ? `${lacked.toLowerCase()}(${workerUid}) failed (1: Operation not permitted)` : undefined,
    needsResolver: config.resolvesLater,
    proxiedCount: 0,
    requestCount: 0,
  }
}

function sendSignal(host: Host, { pidFile }: NginxConfig, signal: string): void {
  host.stdio.error(errorLines(host, 'notice', 'signal process started'))
  const error = attempt(() => host.processes.kill(Number(host.fs.readFile(pidFile)), signal))
  if (error instanceof ErrnoError) throw new ConfigError(failedCall(error.path ? 'open' : 'kill', error))
}

async function serve(
  host: Host,
  context: NginxContext,
  { argv, path, isDaemon }: { argv: readonly string[]; path: string; isDaemon: boolean },
  first: Site,
  running: { site?: Site },
): Promise<void> {
  let site = first
  running.site = site
  let listeners = listen(host, site)
  let problem: string | undefined
  const staysRoot = first.config.hasRootWorkers
  context.changeFiles((fs) => {
    problem = createRuntimeFiles(fs, first.config, host.pid, staysRoot)
  })
  if (problem) throw new ConfigError(problem)
  if (isDaemon && exitsAsDaemon(host, "-g 'daemon off;'")) return
  host.onTerminate(() => {
    log(site, 'notice', 'signal 15 (SIGTERM) received, exiting')
    // The image's stop signal is SIGQUIT, on which nginx finishes its requests.
    for (const listener of listeners) listener.close()
    host.exit(0)
  })
  host.setTitle(interned(`nginx: master process ${argv.join(' ')}`))
  const startWorker = () =>
    host.processes.run('nginx: worker process', idleProgram, {
      quiet: true,
      uid: context.uid || workerUid,
      fs: () => asWorker(host.fs, workerUid),
    })
  const checkWorker = (): void => {
    if (!site.workerError) return
    log(site, 'emerg', site.workerError)
    log(site, 'alert', `worker process ${worker.namespacePid} exited with fatal code 2 and cannot be respawned`)
    host.trace.reportCause({ type: 'cannot-start-workers' })
    worker.kill()
  }
  let worker = startWorker()
  // A configuration that does not load leaves the old one in effect.
  const reload = async (): Promise<void> => {
    log(site, 'notice', 'signal 1 (SIGHUP) received, reconfiguring')
    try {
      const config = readConfig(context.readOnlyFiles, path)
      const next = siteOf(host, context, config, await resolveHosts(host, config))
      for (const listener of listeners.splice(0)) listener.close()
      listeners = listen(host, next)
      site = running.site = next
      worker.kill()
      worker = startWorker()
      checkWorker()
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error
      log(site, 'emerg', error.message)
      if (listeners.length === 0) listeners = listen(host, site)
    }
  }
  stopOnInterrupt(host)
  host.onSignal('HUP', () => host.spawn(reload))
  host.onSignal('USR1', () => log(site, 'notice', 'reopening logs'))
  log(site, 'notice', 'using the "epoll" event method', `nginx/${site.version}`, 'start worker processes')
  checkWorker()
  await host.signal().wait()
}

/** Opens all ports or none. A wildcard address covers the others of its port. */
function listen(host: Host, site: Site): Listener[] {
  const all = site.config.servers.flatMap(({ listens }) => listens)
  const listeners: Listener[] = []
  for (const one of all) {
    const { address, port } = one
    const others = all.filter((other) => other.port === port)
    if (
      (others.find((other) => other.address === '0.0.0.0') ?? others.find((other) => other.address === address)) !== one
    )
      continue
    try {
      const bound = address === '0.0.0.0' ? undefined : address
      listeners.push(host.network.listen<Http>('http', port, (exchange) => respond(site, exchange, port), bound))
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error
      for (const listener of listeners) listener.close()
      throw new ConfigError(
        `bind() to ${address}:${port} failed (${bindErrors[error.code] ?? '98: Address already in use'})`,
      )
    }
  }
  // A copy has no spare capacity.
  return listeners.slice()
}

function respond(site: Site, exchange: ServerExchange<Http>, port: number): void | Promise<void> {
  const { host, config } = site
  const { request } = exchange
  if (site.workerError) return
  const servers = config.servers.filter(({ listens }) => listens.some((one) => one.port === port))
  const has = (flag: 'isTls' | 'isDefault') =>
    servers.find(({ listens }) => listens.some((one) => one.port === port && one[flag]))
  const name = request.headers['host']?.replace(/:\d+$/, '') ?? ''
  const server =
    servers.find(({ names }) => names.includes(name)) ??
    servers.find(({ names }) => names.some((one) => one.startsWith('*.') && name.endsWith(one.slice(1)))) ??
    has('isDefault') ??
    servers[0]
  const client = clientOf(exchange)
  const uri = request.path.replace(/[?#].*$/, '')
  const visit: Visit = { site, request, client, port, uri, scopes: server?.scopes ?? [] }
  const send = (response: HttpResponse): void => {
    exchange.respond(request.handshake ? { ...response, certificate: server?.certificate } : response)
    const { method, path, headers } = request
    writeTo(
      site,
      'access_log',
      visit.scopes,
      `${client} - - [${accessLogDate(host.clock.timestamp())}] "${method} ${path} HTTP/1.1" ${response.status} ${byteLength(response.body)} "-" "${headers['user-agent'] ?? '-'}" "${headers['x-forwarded-for'] ?? '-'}"\n`,
    )
  }
  if (request.handshake && !has('isTls')) return exchange.respond(plainPortResponse)
  if (!server || (!request.handshake && has('isTls')))
    return send(page(site, 400, errorPage(site.version, 400, 'The plain HTTP request was sent to HTTPS port')))
  const response = handle(visit, server)
  return response instanceof Promise ? response.then(send) : send(response)
}
