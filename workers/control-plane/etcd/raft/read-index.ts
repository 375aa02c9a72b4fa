// Linearizable reads (ReadIndex). A read must see every entry that was committed when it was requested.
//
// The leader returns the index that must be applied before the read is served. It first confirms its leadership with a
// quorum, unless reads are lease-based.
import { type Message, none } from './message.ts'
import type { Raft } from './raft.ts'
import { broadcastHeartbeat } from './replication.ts'

export function onReadIndex(raft: Raft, request: Message): void {
  if (raft.tracker.isSingleton) respond(raft, request, raft.log.committed)
  // A new leader knows the true commit index only after it has committed an entry in its own term.
  else if (hasCommittedInTerm(raft)) confirm(raft, request)
  else raft.pendingReads.push(request)
}

/** Called when the commit index advances, to start the reads that waited for the term's first commit. */
export function releasePendingReads(raft: Raft): void {
  if (raft.pendingReads.length === 0 || !hasCommittedInTerm(raft)) return
  const requests = raft.pendingReads
  raft.pendingReads = []
  for (const request of requests) confirm(raft, request)
}

/** A heartbeat response acknowledges the reads that were pending when the heartbeat was sent. */
export function onHeartbeatContext(raft: Raft, { from, context }: Message): void {
  if (raft.config.readOnly !== 'safe' || typeof context !== 'number') return
  raft.readOnly.ack(from, context)
  for (const { request, index } of raft.readOnly.takeConfirmed(raft.tracker.group.voters)) respond(raft, request, index)
}

function confirm(raft: Raft, request: Message): void {
  const { committed } = raft.log
  if (raft.config.readOnly === 'lease-based') return respond(raft, request, committed)
  raft.readOnly.add(request, committed)
  raft.readOnly.ack(raft.id, raft.readOnly.position ?? 0)
  broadcastHeartbeat(raft)
}

function respond(raft: Raft, { from, entries }: Message, index: number): void {
  if (from !== none && from !== raft.id) raft.send({ type: 'MsgReadIndexResp', to: from, index, entries })
  else for (const { data } of entries) raft.readStates.push({ index, request: data })
}

function hasCommittedInTerm({ log, term }: Raft): boolean {
  return log.term(log.committed) === term
}
