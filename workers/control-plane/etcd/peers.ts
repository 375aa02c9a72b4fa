// The peer transport: a stream of Raft messages to each member, redialed whenever it breaks, separate connections for
// snapshots, and requests between members. A message that cannot be sent is dropped and reported to Raft. Like
// server/etcdserver/api/rafthttp.

import type { EtcdMember } from '../../protocols/etcd.ts'
import type { RaftProtocol, RaftRequest } from '../../protocols/raft.ts'
import type { ClientStream, ServerExchange } from '../../simulation/host.ts'
import { handshake } from './api/connect.ts'
import { peerAddressOf } from './config.ts'
import { etcdError } from './etcd-error.ts'
import { bindAddress } from './listen-address.ts'
import type { LocalMember } from './local-member.ts'
import { raftIdOf } from './member-id.ts'
import type { Reply } from './proposals.ts'
import type { Message } from './raft/message.ts'

/** Like rafthttp: the dial timeout, and how long a connection may stay silent while a response is due. */
const dialMs = 2000
const silentMs = 5000
/** The delay before a failed dial is retried. It then doubles. */
const redialMs = 100
const maxRedialMs = 1000
const snapshotMs = 60_000

type Peer = {
  readonly member: EtcdMember
  readonly raftId: number
  stream: ClientStream<RaftProtocol> | undefined
  isActive: boolean
  activeSinceMs: number
  lastContactMs: number
  /** When the first message since the peer's last one was sent, or Infinity if none was. */
  unansweredMs: number
  redialMs: number
}

type PeerServer = LocalMember & {
  readonly leases: {
    keepAlive(id: number, reply: Reply): void
    timeToLive(id: number, withKeys: boolean, reply: Reply): void
  }
}

export class Peers {
  readonly #server: PeerServer
  readonly #peers = new Map<number, Peer>()
  #isStopped = false

  constructor(server: PeerServer) {
    this.#server = server
    const address = bindAddress(server.config, 'listen-peer-urls')
    server.host.network.listen<RaftProtocol>(
      'raft',
      server.config.peerPort,
      (exchange) => this.#serve(exchange),
      address,
    )
    server.host.clock.every(1000, () => this.#hangUpOnSilence())
  }

  /** A member that has just connected to its peers shortens the election timeout. Like adjustTicks. */
  hastenElection(): void {
    const { host, raft, config } = this.#server
    let tries = 0
    const look = host.clock.every(50, () => {
      const isConnected = this.activeCount > 1
      if (isConnected) raft.advanceTicks(config.electionTicks - 2)
      if (isConnected || ++tries >= 100) look.cancel()
    })
  }

  /** A removed member sends its last response, then exits permanently. */
  leave(): void {
    const { host, config } = this.#server
    config.log('warn', 'etcdserver/server.go:860', 'server error', {
      error: 'the member has been permanently removed from the cluster',
    })
    host.clock.after(1000, () => host.exit(0))
  }

  /** The number of connected peers. */
  get activeCount(): number {
    return [...this.#peers.values()].filter(({ isActive }) => isActive).length
  }

  isConnectedSince(raftId: number, sinceMs: number): boolean {
    if (raftId === raftIdOf(this.#server.memberId)) {
      const since = [...this.#peers.values()].filter((peer) => peer.isActive && peer.activeSinceMs <= sinceMs).length
      return since + 1 > (this.#peers.size + 1) / 2
    }
    const peer = this.#peers.get(raftId)
    return peer?.isActive === true && peer.activeSinceMs <= sinceMs
  }

  /** The wanted member that has been connected longest. Like longestConnected. */
  longestConnected(isWanted: (member: EtcdMember) => boolean): EtcdMember | undefined {
    const active = [...this.#peers.values()].filter((peer) => peer.isActive && isWanted(peer.member))
    return active.sort((a, b) => a.activeSinceMs - b.activeSinceMs)[0]?.member
  }

  isActive(id: string): boolean {
    return this.#peers.get(raftIdOf(id))?.isActive ?? false
  }

  set(member: EtcdMember): void {
    if (member.id === this.#server.memberId || this.#isStopped) return
    const raftId = raftIdOf(member.id)
    const known = this.#peers.get(raftId)
    if (known?.member.peerUrls.join() === member.peerUrls.join()) return
    known?.stream?.close()
    const peer: Peer = {
      member,
      raftId,
      stream: undefined,
      isActive: false,
      activeSinceMs: 0,
      lastContactMs: 0,
      unansweredMs: Number.POSITIVE_INFINITY,
      redialMs,
    }
    this.#peers.set(raftId, peer)
    this.#dial(peer)
  }

  remove(id: string): void {
    const raftId = raftIdOf(id)
    this.#peers.get(raftId)?.stream?.close()
    this.#peers.delete(raftId)
  }

  stop(): void {
    this.#isStopped = true
    for (const { member } of [...this.#peers.values()]) this.remove(member.id)
  }

  send(messages: readonly Message[]): void {
    for (const message of messages) {
      const peer = this.#peers.get(message.to)
      if (!peer) continue
      if (message.type === 'MsgSnap') this.#sendSnapshot(peer, message)
      else if (peer.isActive) {
        peer.stream?.upload(message)
        if (peer.unansweredMs === Number.POSITIVE_INFINITY) peer.unansweredMs = this.#server.host.clock.nowMs()
      } else this.#server.raft.node.reportUnreachable(peer.raftId)
    }
  }

  /** Sends a request to another member, and replies with its result. */
  ask(id: string, request: RaftRequest, reply: Reply): void {
    const peer = this.#peers.get(raftIdOf(id))
    if (!peer) return reply(etcdError('no-leader'))
    this.#server.host.network.ask<RaftProtocol>(
      'raft',
      addressOfPeer(this.#server, peer),
      request,
      (response) => reply(response.type === 'answer' ? response.result : etcdError('no-leader')),
      () => reply(etcdError('timeout')),
      { timeoutMs: this.#server.requestTimeoutMs },
    )
  }

  #dial(peer: Peer): void {
    const { host, memberId, clusterId, config } = this.#server
    if (this.#peers.get(peer.raftId) !== peer) return
    const dialling = { isOver: false }
    const over = () => {
      if (dialling.isOver) return
      dialling.isOver = true
      if (peer.isActive) this.#logLost(peer)
      peer.isActive = false
      peer.stream = undefined
      if (this.#peers.get(peer.raftId) !== peer) return
      const afterMs = peer.redialMs
      peer.redialMs = Math.min(peer.redialMs * 2, maxRedialMs)
      host.cause = 0
      host.clock.after(afterMs, () => this.#dial(peer))
    }
    host.cause = 0
    peer.stream = host.network.open<RaftProtocol>(
      'raft',
      addressOfPeer(this.#server, peer),
      {
        type: 'stream',
        from: memberId,
        to: peer.member.id,
        clusterId,
        peerUrls: config.advertisePeerUrls,
        caller: config.peerTls ? { tls: true, certificate: config.peerTls.certificate } : {},
      },
      {
        onResponse: (response) => {
          if (response.type === 'refused' && response.reason === 'removed') return this.leave()
          if (response.type !== 'accepted') return
          peer.isActive = true
          config.log('info', 'rafthttp/peer_status.go:53', 'peer became active', { 'peer-id': peer.member.id })
          peer.activeSinceMs = host.clock.nowMs()
          peer.unansweredMs = Number.POSITIVE_INFINITY
          peer.redialMs = redialMs
        },
        onEnd: over,
      },
      { timeoutMs: dialMs },
    )
  }

  /** Closes silent connections. Otherwise messages would queue in them until the link is repaired. */
  #hangUpOnSilence(): void {
    const { clock } = this.#server.host
    for (const peer of this.#peers.values()) {
      if (!peer.isActive || clock.nowMs() - peer.unansweredMs <= silentMs) continue
      this.#logLost(peer)
      peer.stream?.close()
      peer.isActive = false
      peer.stream = undefined
      this.#server.raft.node.reportUnreachable(peer.raftId)
      this.#dial(peer)
    }
  }

  #logLost({ member }: Peer): void {
    this.#server.config.log(
      'warn',
      'rafthttp/peer_status.go:66',
      'peer became inactive (message send to peer failed)',
      { 'peer-id': member.id },
    )
  }

  #sendSnapshot(peer: Peer, message: Message): void {
    const { host, memberId, clusterId, raft } = this.#server
    const sent = (hasFailed: boolean) => {
      raft.node.reportSnapshot(peer.raftId, hasFailed)
      raft.work()
    }
    host.network.ask<RaftProtocol>(
      'raft',
      addressOfPeer(this.#server, peer),
      { type: 'snapshot', from: memberId, to: peer.member.id, clusterId, message },
      (response) => sent(response.type !== 'accepted'),
      () => sent(true),
      { timeoutMs: snapshotMs },
    )
  }

  #serve(exchange: ServerExchange<RaftProtocol>): void {
    const { request } = exchange
    const { clusterId, memberId, machine, leases, config, host } = this.#server
    if (request.type === 'stream' && handshake(config, 'peer', request.caller, host.clock.unixMs()).type === 'error')
      return exchange.end()
    const { membership } = machine
    const respond: Reply = (result) => exchange.respond({ type: 'answer', result })
    switch (request.type) {
      case 'stream':
      case 'snapshot': {
        const isRemoved = membership.isRemoved(request.from)
        const reason =
          request.clusterId !== clusterId
            ? 'cluster ID mismatch'
            : request.to !== memberId
              ? 'not the member asked for'
              : 'removed'
        if (reason !== 'removed' || isRemoved) {
          exchange.respond({ type: 'refused', reason })
          return exchange.end()
        }
        exchange.respond({ type: 'accepted' })
        if (request.type === 'snapshot') this.#receive(request.message as Message)
        else {
          exchange.onUpload((message) => this.#receive(message as Message))
          this.#meet(request.from, request.peerUrls)
        }
        return
      }
      case 'members':
        return exchange.respond({
          type: 'members',
          clusterId,
          members: membership.members,
          removed: membership.removed,
        })
      case 'lease-keep-alive':
        return leases.keepAlive(request.id, respond)
      case 'lease-time-to-live':
        return leases.timeToLive(request.id, request.keys, respond)
      case 'promote':
        return this.#server.handle({ type: 'member-promote', id: request.id }, ({ result }) => respond(result))
    }
  }

  /** Registers an unknown caller so that it can get responses: a new member's log does not list the others yet. */
  #meet(id: string, peerUrls: readonly string[]): void {
    if (!this.#peers.has(raftIdOf(id))) this.set({ id, name: '', peerUrls, clientUrls: [], isLearner: false })
  }

  #receive(message: Message): void {
    const peer = this.#peers.get(message.from)
    if (peer) peer.unansweredMs = Number.POSITIVE_INFINITY
    const { node } = this.#server.raft
    node.step(message)
    this.#server.raft.work()
  }
}

function addressOfPeer({ host }: PeerServer, { member }: Peer): string {
  return peerAddressOf(host, member.peerUrls[0] ?? '')
}

/** A member with the connections to the others, once there are any. */
export type ConnectedMember = LocalMember & { readonly peers: Peers | undefined }
