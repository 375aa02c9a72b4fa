// etcd: the cluster's store. One member, serving clients (protocols/etcd.ts) on port 2379, peers on 2380, and probes on a
// configured port. It handles keys, revisions and leases, and is independent of Kubernetes.

import { notSupported } from '../../apimachinery/not-supported.ts'
import { parseComponentFlags } from '../../component-base/flags.ts'
import { ConfigError, failConfig, UsageError } from '../../component-base/run.ts'
import { binaryVersion } from '../../os/fs/binary-version.ts'
import type { Etcd, EtcdMember } from '../../protocols/etcd.ts'
import type { Http } from '../../protocols/http.ts'
import type { Host, Program, ServerExchange } from '../../simulation/host.ts'
import { keepCause } from '../../simulation/keep-cause.ts'
import { Lazy } from '../../simulation/lazy.ts'
import { NetworkError } from '../../simulation/network-error.ts'
import { bootstrap } from './bootstrap.ts'
import { addressOf, type EtcdConfig, etcdConfig, implementedFlags } from './config.ts'
import { etcdError } from './etcd-error.ts'
import { bindAddress } from './listen-address.ts'
import { createLog } from './log.ts'
import { raftIdOf } from './member-id.ts'
import { none } from './raft/message.ts'
import { EtcdServer } from './server.ts'
import { WriteAheadLog } from './write-ahead-log.ts'

/** After this timeout, a member serves clients even if it has not published its name. Like --wait-cluster-ready-timeout. */
const readyMs = 5000
/** How many election timeouts may pass without a leader before watches are notified. */
const leaderlessElections = 3

/** The version of a downloaded release, or else the one that kubeadm sets up. */
export const etcd: Program = (host) => etcdOf(/^3\.\d+\.\d+$/.exec(binaryVersion(host))?.[0] ?? '3.6.4')(host)

/** A specific etcd version: the v2 API, messages and limits differ. */
export function etcdOf(version: string): Program {
  return async (host) => {
    const log = createLog(host)
    try {
      const warn = (message: string) => log('warn', 'etcdmain/config.go:270', message)
      const flags = await parseComponentFlags(host, {
        name: 'etcd',
        implemented: implementedFlags,
        catalog: () => import('./flag-catalog.ts'),
        warn,
      })
      if (flags.bool('version')) (await host.load(() => import('./version.ts'))).printVersion(host, version)
      else await run(host, etcdConfig(host, flags, version))
      return 0
    } catch (error) {
      if (error instanceof UsageError) {
        const message = error.message.replace('unknown flag: -', 'flag provided but not defined: ')
        host.stdio.error(`${message}\nUsage:\n\n  etcd [flags]\n    Start an etcd server.\n\n`)
        return 2
      }
      if (!(error instanceof ConfigError || error instanceof NetworkError)) throw error
      log('fatal', 'etcdmain/etcd.go:183', 'discovery failed', { error: error.message })
      return 1
    }
  }
}

async function run(host: Host, config: EtcdConfig): Promise<void> {
  config.log('info', 'etcdmain/etcd.go:64', 'Running: ', { args: ['etcd', ...host.args] })
  config.log('info', 'embed/etcd.go:323', 'starting an etcd server', {
    'etcd-version': config.version,
    name: config.name,
    'data-dir': config.dataDir,
  })
  const log = new WriteAheadLog(host.disk, config.dataDir)
  const { recovered, known } = await bootstrap(host, config, log)
  const server = new EtcdServer(host, config, log, recovered)
  await server.recoverLazyState()
  // With a single member there is no membership to discard.
  if (config.flags.bool('force-new-cluster') && config.initialCluster.size + server.members.length > 2)
    failConfig(`${notSupported('--force-new-cluster')} for several members: restore a snapshot instead`)
  server.onGroupChange = () => {
    if (server.members.length > 1 && !server.peers) host.spawn(() => connect(server, []))
  }
  // A new member that was stopped early has no member list yet, and waits for peers to contact it.
  if (known.length > 0 || server.members.length > 1 || !config.isNewCluster) await connect(server, known)
  const stopped = host.signal()
  host.onTerminate(() => handOver(server, () => stopped.notify()))
  serveClients(server)
  // Off by default, because API servers run compaction themselves.
  if (Number.parseFloat(config.flags.string('auto-compaction-retention')) > 0)
    host.spawn(async () => (await host.load(() => import('./auto-compaction.ts'))).compactByItself(server))
  server.raft.start()
  // A single member skips the election timeout. Like adjustTicks.
  if (server.members.length === 1) server.raft.advanceTicks(config.electionTicks - 1)
  else server.peers?.hastenElection()
  await stopped.wait()
  config.log('info', 'embed/etcd.go:428', 'closed etcd server', { name: config.name })
}

/** The peer transport is needed only when there are other members. */
async function connect(server: EtcdServer, known: readonly EtcdMember[]): Promise<void> {
  const { Peers } = await server.host.load(() => import('./peers.ts'))
  if (server.peers) return
  server.peers = new Peers(server)
  for (const member of [...known, ...server.members]) server.peers.set(member)
}

/** Client connections wait until this member has published its name or timed out. */
function serveClients(server: EtcdServer): void {
  const { host, config } = server
  let held: (() => void)[] | undefined = []
  const open = () => {
    const waiting = held ?? []
    held = undefined
    for (const goOn of waiting) goOn()
  }
  const address = bindAddress(config, 'listen-client-urls')
  const serveOrHold = (exchange: ServerExchange<Etcd>): void => {
    if (held) held.push(keepCause(host, () => serve(server, exchange)))
    else serve(server, exchange)
  }
  host.network.listen<Etcd>('etcd', config.clientPort, serveOrHold, address)
  const overHttp = new Lazy(host, () => import('./api/http.ts'))
  host.network.listen<Http>(
    'http',
    config.clientPort,
    (exchange) => overHttp.use((part) => part.serveHttp(server, exchange)),
    address,
  )
  if (config.metricsPort !== undefined)
    host.network.listen<Http>(
      'http',
      config.metricsPort,
      (exchange) => serveProbe(server, exchange),
      bindAddress(config, 'listen-metrics-urls'),
    )
  host.clock.every(config.progressNotifyMs, () => server.watches.notifyProgress())
  watchLeader(server)
  publish(server, open)
  host.clock.after(readyMs, open)
}

/** Publishes this member's name and client URLs to the cluster; retries until it succeeds. */
function publish(server: EtcdServer, done: () => void): void {
  const { memberId: id, config } = server
  const { name, advertiseClientUrls: clientUrls } = config
  server.propose({ type: 'member-attributes', id, name, clientUrls }, (result) => {
    if (result.type === 'error') {
      config.log('warn', 'etcdserver/server.go:1814', 'failed to publish local member to cluster through raft', {
        'local-member-id': id,
        error: result.message,
      })
      return publish(server, done)
    }
    config.log('info', 'etcdserver/server.go:1804', 'published local member to cluster through raft', {
      'local-member-id': id,
      'cluster-id': server.clusterId,
    })
    config.log('info', 'embed/serve.go:138', 'ready to serve client requests')
    const how = config.clientTls ? 'securely' : 'insecurely; this is strongly discouraged!'
    for (const url of config.flags.all('listen-client-urls'))
      config.log('info', 'embed/serve.go:283', `serving client traffic ${how}`, { address: addressOf(url) })
    if (server.isLeader && server.machine.version === '')
      server.propose({ type: 'cluster-version', version: config.version.replace(/\.\d+$/, '.0') }, () => {})
    done()
  })
}

/** Watches that need a leader end when there has been none for a while. Like monitorLeader in v3rpc/interceptor.go. */
function watchLeader(server: EtcdServer): void {
  const { host } = server
  let isWatching = false
  let lastLeader: number = none
  server.onRoleChange = () => {
    const { lead } = server.raft.soft
    if (lead !== lastLeader) logLeaderChange(server, lastLeader, lead)
    lastLeader = lead
    if (server.raft.soft.lead !== none || isWatching) return
    isWatching = true
    host.cause = 0
    host.clock.after(server.electionMs * leaderlessElections, () => {
      isWatching = false
      if (server.raft.soft.lead === none) server.watches.cancelLeaderless()
    })
  }
}

function logLeaderChange({ config, members, memberId, header }: EtcdServer, before: number, now: number): void {
  const idOf = (raftId: number) => members.find(({ id }) => raftIdOf(id) === raftId)?.id ?? raftId.toString(16)
  const change = now === none ? `lost leader ${idOf(before)}` : `elected leader ${idOf(now)}`
  config.log('info', 'raft/node.go:370', `raft.node: ${memberId} ${change} at term ${header.raftTerm}`, {
    logger: 'raft',
  })
}

function serve(server: EtcdServer, exchange: ServerExchange<Etcd>): void {
  const { request } = exchange
  if (request.type !== 'watch') return server.handle(request, (response) => exchange.respond(response))
  const { header } = server
  const isLeaderless = request.requireLeader === true && server.raft.soft.lead === none
  const rejection =
    server.guard?.(request) ??
    (isLeaderless ? etcdError('no-leader') : server.isLearner ? etcdError('not-for-learners') : undefined)
  if (rejection) {
    exchange.respond({ header, result: rejection })
    return exchange.end()
  }
  exchange.respond({ header, result: { type: 'watch', watchId: 0 } })
  const stop = server.watches.add(request, (response) => {
    exchange.push(response)
    if (response.canceled) exchange.end()
  })
  exchange.onUpload(() => exchange.push({ header: server.header, events: [] }))
  exchange.onClose(stop)
}

/** Like server/etcdserver/api/etcdhttp/health.go. */
function serveProbe(server: EtcdServer, exchange: ServerExchange<Http>): void {
  const path = exchange.request.path.split('?', 1)[0]
  const respond = (status: number, body: string) =>
    exchange.respond({ status, headers: { 'content-type': 'text/plain; charset=utf-8' }, body })
  const isServing = (healthy: string, ill: (why: string) => string) =>
    server.read((error) => (error ? respond(503, ill(error.message)) : respond(200, healthy)))
  if (path === '/livez') return respond(200, 'ok\n')
  if (path === '/readyz')
    return isServing('ok\n', (why) => `[-]linearizable_read failed: ${why}\n[+]serializable_read ok\n`)
  if (path !== '/health') return respond(404, '404 page not found\n')
  if (server.raft.soft.lead === none) return respond(503, '{"health":"false","reason":"RAFT NO LEADER"}')
  isServing('{"health":"true","reason":""}', (why) => JSON.stringify({ health: 'false', reason: `RANGE ERROR:${why}` }))
}

/** A leader transfers leadership before shutting down. Like TryTransferLeadershipOnShutdown. */
function handOver(server: EtcdServer, done: () => void): void {
  const { host, peers, raft } = server
  const heir = server.isLeader ? peers?.longestConnected(({ isLearner }) => !isLearner) : undefined
  if (!heir) return done()
  server.onRoleChange = () => {
    if (!server.isLeader) done()
  }
  server.transferLeader(heir.id)
  host.clock.after(server.requestTimeoutMs, done)
  raft.work()
}
