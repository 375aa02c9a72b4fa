// Raft's messages and log entries. Member IDs are positive, and 0 means none. These values are passed by reference and
// must not be mutated. Like raftpb/raft.proto.
import type { ConfChange, ConfChangeV2, ConfState } from './conf-change.ts'

/** The ID that stands for no member: there is no leader, or no vote was cast. */
export const none = 0
/** The ID of the local thread that persists the log, with asynchronous storage writes. */
export const appendThread = -1
/** The ID of the local thread that applies committed entries, with asynchronous storage writes. */
export const applyThread = -2

export type MessageType =
  | 'MsgHup'
  | 'MsgBeat'
  | 'MsgProp'
  | 'MsgApp'
  | 'MsgAppResp'
  | 'MsgVote'
  | 'MsgVoteResp'
  | 'MsgSnap'
  | 'MsgHeartbeat'
  | 'MsgHeartbeatResp'
  | 'MsgUnreachable'
  | 'MsgSnapStatus'
  | 'MsgCheckQuorum'
  | 'MsgTransferLeader'
  | 'MsgTimeoutNow'
  | 'MsgReadIndex'
  | 'MsgReadIndexResp'
  | 'MsgPreVote'
  | 'MsgPreVoteResp'
  | 'MsgStorageAppend'
  | 'MsgStorageAppendResp'
  | 'MsgStorageApply'
  | 'MsgStorageApplyResp'
  | 'MsgForgetLeader'

/** The content of an entry. `bytes` is its encoded size, which counts against the size limits. */
export type Payload =
  | { readonly type: 'EntryNormal'; readonly data: unknown; readonly bytes: number }
  | { readonly type: 'EntryConfChange'; readonly data: ConfChange; readonly bytes: number }
  | { readonly type: 'EntryConfChangeV2'; readonly data: ConfChangeV2; readonly bytes: number }

/** A payload at a position in the log. A proposed entry has no position yet, so its term and index are 0. */
export type Entry = Payload & { readonly term: number; readonly index: number }

export type Snapshot = {
  readonly index: number
  readonly term: number
  readonly confState: ConfState
  readonly data: unknown
}

/** The state that a member must persist before it responds to messages. */
export type HardState = { readonly term: number; readonly vote: number; readonly commit: number }

export type Message = {
  readonly type: MessageType
  readonly to: number
  readonly from: number
  /** The sender's term. 0 in proposals and local messages, to which no term applies. */
  readonly term: number
  /** The term of the entry at `index`. */
  readonly logTerm: number
  readonly index: number
  readonly entries: readonly Entry[]
  readonly commit: number
  readonly vote: number
  readonly snapshot: Snapshot | undefined
  readonly reject: boolean
  /** In a rejected append: the last index at which the logs may match. */
  readonly rejectHint: number
  /** In a heartbeat, the position of the reads that it confirms. In a vote request, the reason for the campaign. */
  readonly context: number | 'CampaignTransfer' | undefined
  /** The messages that a storage thread must deliver once it has done its work. */
  readonly responses: readonly Message[]
}

/** A message under construction. It must not be mutated once it is sent. */
export type NewMessage = { -readonly [Field in keyof Message]: Message[Field] }

const nothing: readonly never[] = []

/** For hot paths: it gives all messages the same object shape, without copying another object. */
export function newMessage(type: MessageType, to: number): NewMessage {
  return {
    type,
    to,
    from: none,
    term: 0,
    logTerm: 0,
    index: 0,
    entries: nothing,
    commit: 0,
    vote: none,
    snapshot: undefined,
    reject: false,
    rejectHint: 0,
    context: undefined,
    responses: nothing,
  }
}

export type Draft = Partial<Message> & Pick<Message, 'type'>

/** A more convenient and slower constructor, for infrequent messages. */
export function makeMessage(draft: Draft): NewMessage {
  return Object.assign(newMessage(draft.type, none), draft)
}

export function entryAt(payload: Payload, term: number, index: number): Entry {
  return { type: payload.type, data: payload.data, bytes: payload.bytes, term, index } as Entry
}

export function proposedEntry(payload: Payload): Entry {
  return entryAt(payload, 0, 0)
}

export function isStorageThread(member: number): boolean {
  return member === appendThread || member === applyThread
}
