// A Ready is the work that Raft hands to the application: state to persist, messages to send and entries to apply. With
// asynchronous storage writes, persisting and applying are requested by messages too, which carry the responses to
// deliver afterwards. Like rawnode.go.
import {
  appendThread,
  applyThread,
  type Entry,
  type HardState,
  type Message,
  newMessage,
  type Snapshot,
} from './message.ts'
import type { Raft, ReadState, SoftState } from './raft.ts'

export type Ready = {
  /** This and `hardState` are undefined if they have not changed. */
  readonly softState: SoftState | undefined
  readonly hardState: HardState | undefined
  readonly readStates: readonly ReadState[]
  /** Must be persisted, with the hard state and the snapshot, before the messages are sent. */
  readonly entries: readonly Entry[]
  readonly snapshot: Snapshot | undefined
  readonly committedEntries: readonly Entry[]
  readonly messages: readonly Message[]
  /** Whether the write must be synced to disk before any message is sent. */
  readonly mustSync: boolean
}

/** The self-addressed messages to process in `advance`, once this Ready has been handled. */
export function stepsAfter(raft: Raft, ready: Ready): Message[] {
  const steps = raft.messagesAfterAppend.filter(({ to }) => to === raft.id)
  const appended = appendResponse(raft, ready)
  if (appended) steps.push(appended)
  if (ready.committedEntries.length > 0) steps.push(applyResponse(raft, ready.committedEntries))
  return steps
}

/** The messages that ask the storage threads to do the work of this Ready. */
export function storageMessages(raft: Raft, ready: Ready): Message[] {
  const messages: Message[] = []
  const { entries, hardState, snapshot, committedEntries } = ready
  if (entries.length > 0 || hardState || snapshot || raft.messagesAfterAppend.length > 0) {
    const append = newMessage('MsgStorageAppend', appendThread)
    append.from = raft.id
    append.entries = entries
    append.snapshot = snapshot
    // Its own response comes last, so that the others can still look up terms in the unstable log.
    const appended = appendResponse(raft, ready)
    append.responses = appended ? [...raft.messagesAfterAppend, appended] : raft.messagesAfterAppend
    if (hardState) Object.assign(append, hardState)
    messages.push(append)
  }
  if (committedEntries.length > 0) {
    const apply = newMessage('MsgStorageApply', applyThread)
    apply.from = raft.id
    apply.entries = committedEntries
    apply.responses = [applyResponse(raft, committedEntries)]
    messages.push(apply)
  }
  return messages
}

/**
 * Reports that the unstable log has been persisted. It carries the term of the request. A response from an earlier term
 * is ignored, because a later leader may have replaced the entries while they were being written. One is attached to
 * every storage write while there are unstable entries, so an ignored response is always followed by another.
 */
function appendResponse(raft: Raft, { snapshot }: Ready): Message | undefined {
  const { log, id, term } = raft
  const hasEntries = log.unstable.length > 0
  if (!hasEntries && !snapshot) return undefined
  const response = newMessage('MsgStorageAppendResp', id)
  response.from = appendThread
  response.term = term
  response.snapshot = snapshot
  if (hasEntries) {
    response.index = log.lastIndex
    response.logTerm = log.lastTerm
  }
  return response
}

function applyResponse({ id }: Raft, entries: readonly Entry[]): Message {
  const response = newMessage('MsgStorageApplyResp', id)
  response.from = applyThread
  response.entries = entries
  return response
}
