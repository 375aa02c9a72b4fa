// Log replication on the leader. It sends appends as far as each follower's flow control allows, or a snapshot if the
// entries have been compacted, and commits what a quorum has acknowledged.

import { payloadSize } from './entry-size.ts'
import { hex } from './logger.ts'
import { type Entry, newMessage } from './message.ts'
import type { RaftCore } from './raft-core.ts'
import type { Progress } from './tracker/progress.ts'

/** Sends each follower that is not paused its new entries, or at least the commit index. */
export function broadcastAppend(raft: RaftCore): void {
  for (const [id, progress] of raft.tracker.progress) if (id !== raft.id) sendAppend(raft, id, progress)
}

/** Sends one append, which is empty if there are no new entries. Returns false if nothing could be sent. */
export function sendAppend(raft: RaftCore, to: number, progress: Progress): boolean {
  return maybeSendAppend(raft, to, progress, true)
}

/** Sends one append, but only if there are entries to send. */
export function sendEntries(raft: RaftCore, to: number, progress: Progress): boolean {
  return maybeSendAppend(raft, to, progress, false)
}

const nothing: readonly Entry[] = []

function maybeSendAppend(raft: RaftCore, to: number, progress: Progress, evenIfEmpty: boolean): boolean {
  if (progress.isPaused) return false
  const { log, config } = raft
  const index = progress.next - 1
  const logTerm = log.term(index)
  if (logTerm === undefined) return sendSnapshot(raft, to, progress)
  // The in-flight window is full, and all of it may be lost. The response to an empty append reveals the follower's
  // state.
  const isThrottled = progress.state === 'StateReplicate' && progress.inflights.isFull
  const entries = isThrottled ? nothing : log.entriesFrom(progress.next, config.maxSizePerMessage)
  if (!evenIfEmpty && !entries?.length) return false
  if (!entries) return sendSnapshot(raft, to, progress)
  const message = newMessage('MsgApp', to)
  message.index = index
  message.logTerm = logTerm
  message.entries = entries
  message.commit = log.committed
  raft.post(message)
  progress.sentEntries(entries.length, payloadSize(entries))
  progress.sentCommit(log.committed)
  return true
}

/** Skips a follower that is not recently active, since it would probably not receive the snapshot. */
function sendSnapshot(raft: RaftCore, to: number, progress: Progress): boolean {
  const { id, log, logger } = raft
  if (!progress.recentActive) {
    logger.debug(`ignore sending snapshot to ${hex(to)} since it is not recently active`)
    return false
  }
  const { snapshot } = log
  if (!snapshot) {
    logger.debug(`${hex(id)} failed to send snapshot to ${hex(to)} because snapshot is temporarily unavailable`)
    return false
  }
  if (snapshot.index === 0) throw new Error('need non-empty snapshot')
  const { index, term } = snapshot
  logger.debug(
    `${hex(id)} [firstindex: ${log.firstIndex}, commit: ${log.committed}] sent snapshot[index: ${index}, term: ${term}] to ${hex(to)} [${progress}]`,
  )
  progress.becomeSnapshot(index)
  logger.debug(`${hex(id)} paused sending replication messages to ${hex(to)} [${progress}]`)
  raft.send({ type: 'MsgSnap', to, snapshot })
  return true
}

/** The commit index is capped at what each follower is known to have. Heartbeats also confirm pending reads. */
export function broadcastHeartbeat(raft: RaftCore): void {
  const context = raft.readOnly.position
  for (const [to, progress] of raft.tracker.progress) {
    if (to === raft.id) continue
    const commit = Math.min(progress.match, raft.log.committed)
    raft.send({ type: 'MsgHeartbeat', to, commit, context })
    progress.sentCommit(commit)
  }
}

/** Commits the highest index that a quorum has stored. Returns whether the commit index advanced. */
export function maybeCommit(raft: RaftCore): boolean {
  return raft.log.maybeCommit(raft.tracker.committed(), raft.term)
}
