// Drives Raft: each Ready is stored, sent and applied before the next is taken. A leader sends while its disk writes,
// but a follower responds only after its disk has synced. Like server/etcdserver/raft.go.
import type { Timer } from '../../simulation/agenda.ts'
import type { Host } from '../../simulation/host.ts'
import type { Logger } from './raft/logger.ts'
import { MemoryStorage } from './raft/memory-storage.ts'
import { type Entry, type HardState, type Message, none, type Snapshot } from './raft/message.ts'
import type { ReadState, SoftState } from './raft/raft.ts'
import { RawNode } from './raft/raw-node.ts'
import type { Ready } from './raft/ready.ts'
import type { WriteAheadLog } from './write-ahead-log.ts'

/** The consumer of each Ready. */
export type RaftApplication = {
  send(messages: readonly Message[]): void
  /** Loads any missing code that is needed to apply the entries. */
  prepare(entries: readonly Entry[]): Promise<void> | undefined
  apply(entries: readonly Entry[]): void
  /** Replaces the state with another member's snapshot. */
  restore(snapshot: Snapshot): void
  /** A snapshot of the applied state. */
  snapshot(): Snapshot
  roleChanged(now: SoftState, before: SoftState): void
  /** The log or the vote has changed, with nothing to apply yet. */
  logChanged(): void
  readable(reads: readonly ReadState[]): void
}

export type RaftSettings = {
  readonly id: number
  readonly tickMs: number
  readonly electionTicks: number
  readonly preVote: boolean
  readonly snapshot: Snapshot | undefined
  readonly state: HardState | undefined
  readonly entries: readonly Entry[]
}

/** etcd's limits on the size of a message, the messages in flight, and the committed entries in one Ready. */
const maxSizePerMessage = 512 * 1024
const maxInflightMessages = 4096 / 8
const maxCommittedSizePerReady = 64 * 1024 * 1024

export class RaftLoop {
  readonly node: RawNode
  readonly storage: MemoryStorage
  readonly #host: Host
  readonly #log: WriteAheadLog
  readonly #application: RaftApplication
  readonly #tickMs: number
  #soft: SoftState = { lead: none, role: 'StateFollower' }
  #state: HardState
  #ticker: Timer | undefined
  #isBusy = false

  constructor(host: Host, log: WriteAheadLog, application: RaftApplication, settings: RaftSettings) {
    const { id, electionTicks, preVote, snapshot, state, entries } = settings
    this.#host = host
    this.#log = log
    this.#application = application
    this.#tickMs = settings.tickMs
    this.#state = state ?? { term: 0, vote: none, commit: snapshot?.index ?? 0 }
    this.storage = new StateStorage(snapshot, () => application.snapshot())
    this.storage.append(entries)
    if (state) this.storage.setHardState(state)
    this.node = new RawNode({
      id,
      storage: this.storage,
      logger: silent,
      random: host.random,
      applied: snapshot?.index ?? 0,
      electionTick: electionTicks,
      heartbeatTick: 1,
      checkQuorum: true,
      preVote,
      maxSizePerMessage,
      maxInflightMessages,
      maxCommittedSizePerReady,
    })
  }

  start(): void {
    this.#tick(true)
    this.work()
  }

  stop(): void {
    this.#ticker?.cancel()
    this.#isBusy = true
  }

  get soft(): SoftState {
    return this.#soft
  }

  get isLeader(): boolean {
    return this.#soft.role === 'StateLeader'
  }

  /** The only member of a cluster needs no ticks, and no quorum check before a read. */
  get leadsAlone(): boolean {
    return this.isLeader && this.node.raft.tracker.isSingleton && this.node.raft.tracker.progress.size === 1
  }

  get state(): HardState {
    return this.#state
  }

  /** Brings the next election forward by `ticks`. */
  advanceTicks(ticks: number): void {
    for (let i = 0; i < ticks; i++) this.node.tick()
    this.work()
  }

  /** Handles every pending Ready. Call it after each input to Raft. */
  work(): void {
    while (!this.#isBusy && this.node.hasReady()) {
      this.#isBusy = true
      const ready = this.node.ready()
      const preparing = this.#application.prepare(ready.committedEntries)
      if (preparing === undefined) this.#handleReady(ready)
      else
        this.#host.spawn(async () => {
          await preparing
          this.#handleReady(ready)
          this.work()
        })
    }
  }

  #handleReady(ready: Ready): void {
    const { softState, hardState, readStates, entries, snapshot, committedEntries, messages } = ready
    const before = this.#soft
    if (softState) this.#soft = softState
    if (hardState) this.#state = hardState
    if (readStates.length > 0) this.#application.readable(readStates)
    const { isLeader } = this
    if (isLeader && messages.length > 0) this.#application.send(messages)
    if (snapshot) this.#log.saveSnapshot(snapshot)
    if (hardState) {
      this.#log.saveState(hardState)
      this.storage.setHardState(hardState)
    }
    if (entries.length > 0) this.#log.saveEntries(entries)
    // Committed entries are on a quorum's disks, so they need not wait for this disk, unless a snapshot precedes them.
    if (!snapshot && committedEntries.length > 0) this.#application.apply(committedEntries)
    if (softState) {
      this.#tick(!this.leadsAlone)
      this.#application.roleChanged(softState, before)
    } else if (ready.mustSync && !snapshot && committedEntries.length === 0) this.#application.logChanged()
    const finish = (): void => {
      if (snapshot) this.#applySnapshot(snapshot)
      if (entries.length > 0) this.storage.append(entries)
      if (snapshot && committedEntries.length > 0) this.#application.apply(committedEntries)
      if (!isLeader && messages.length > 0) this.#application.send(messages)
      this.node.advance()
      this.#isBusy = false
    }
    if (!ready.mustSync && !snapshot) return finish()
    this.#host.disk.whenSynced(() => {
      finish()
      this.work()
    })
  }

  #applySnapshot(snapshot: Snapshot): void {
    this.storage.applySnapshot(snapshot)
    this.#application.restore(snapshot)
  }

  /** Call it after a membership change: a single member needs no ticks. */
  adjustTicks(): void {
    this.#tick(!this.leadsAlone)
  }

  #tick(isNeeded: boolean): void {
    if (isNeeded === (this.#ticker !== undefined)) return
    this.#ticker?.cancel()
    this.#ticker = undefined
    if (!isNeeded) return
    this.#ticker = this.#host.clock.every(this.#tickMs, () => {
      this.node.tick()
      this.work()
    })
  }
}

/** Takes a snapshot of the applied state on demand, when another member needs one. */
class StateStorage extends MemoryStorage {
  readonly #take: () => Snapshot

  constructor(snapshot: Snapshot | undefined, take: () => Snapshot) {
    super(snapshot)
    this.#take = take
  }

  override snapshot(): Snapshot {
    return this.#take()
  }
}

const discard = () => {}
const silent: Logger = { debug: discard, info: discard, warning: discard, error: discard }
