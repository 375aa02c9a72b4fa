// Reduces a member's data directory to the current version of each key, without a running server. Used for checkpoints.
import { Flags } from '../../lib/flags/pflag.ts'
import type { KeyValue } from '../../protocols/etcd.ts'
import { ServicesState } from './api/lazy-state.ts'
import { raftIdOf } from './member-id.ts'
import type { MemberContext } from './membership.ts'
import type { ConfState } from './raft/conf-change.ts'
import type { Entry, Snapshot } from './raft/message.ts'
import { isForLazyPart } from './server.ts'
import { type Proposal, StateMachine, type StateSnapshot } from './state-machine.ts'
import { type LogRecord, recoverFrom } from './write-ahead-log.ts'

export type CompactedData = {
  readonly keys: readonly KeyValue[]
  readonly revision: number
  /** Without the keys. */
  readonly snapshot: Snapshot
  /** The member's identity, Raft state and uncommitted entries. */
  readonly log: readonly LogRecord[]
}

/** Undefined if the files are not those of a member that has committed anything. */
export function compactDataDirectory(log: readonly unknown[], snapshotFile: unknown): CompactedData | undefined {
  const recovered = recoverFrom(log as readonly LogRecord[], (snapshotFile || undefined) as Snapshot | undefined)
  if (!recovered?.state) return undefined
  const { memberId, clusterId, state, snapshot, entries } = recovered
  const committed = entries.filter(({ index }) => index <= state.commit)
  const last = committed.at(-1) ?? snapshot
  if (!last) return undefined
  const machine = new StateMachine(snapshot?.data as StateSnapshot | undefined, 0)
  for (const entry of committed) apply(machine, entry)
  const { store, ...data } = machine.snapshot()
  return {
    keys: machine.store.range('', '\0').kvs,
    revision: store.revision,
    snapshot: { index: last.index, term: last.term, confState: confStateOf(machine), data },
    log: [
      { type: 'metadata', memberId, clusterId },
      { type: 'state', state },
      { type: 'entries', entries: entries.slice(committed.length) },
    ],
  }
}

/** The content of `member/snap/db`. */
export function snapshotFileOf({ keys, revision, snapshot }: CompactedData): Snapshot {
  const store = { revision, compactRevision: revision, versions: keys.map((kv) => ({ kv, deleted: false })) }
  return { ...snapshot, data: { ...(snapshot.data as object), store } }
}

function apply(machine: StateMachine, entry: Entry): void {
  const { membership } = machine
  if (entry.type === 'EntryConfChange') {
    const context = JSON.parse(entry.data.context ?? '') as MemberContext
    if (!membership.rejection(entry.data, context)) membership.apply(entry.data, context)
  }
  if (entry.type !== 'EntryNormal' || entry.data === undefined) return
  if (!machine.lazy && (machine.lazySnapshot !== undefined || isForLazyPart(entry))) {
    const member = {
      guard: undefined,
      machine,
      members: membership.members,
      config: { flags: new Flags({}, new Map(), []) },
    }
    machine.lazy = new ServicesState(member, machine.lazySnapshot)
  }
  machine.apply((entry.data as { readonly proposal: Proposal }).proposal, 0)
}

function confStateOf({ membership }: StateMachine): ConfState {
  const ids = (isLearner: boolean) =>
    membership.members.filter((member) => member.isLearner === isLearner).map(({ id }) => raftIdOf(id))
  return { voters: ids(false), learners: ids(true), votersOutgoing: [], learnersNext: [], autoLeave: false }
}
