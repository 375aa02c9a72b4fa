// Converts between a configuration change and the payload of a log entry.
import type { ConfChange, ConfChangeSingle, ConfChangeV2 } from './conf-change.ts'
import { varintBytes } from './entry-size.ts'
import type { Payload } from './message.ts'

/**
 * The entry that a leader proposes to leave a joint configuration automatically. It is empty, so no size limit drops
 * it.
 */
export const leaveJoint: Payload = {
  type: 'EntryConfChangeV2',
  data: { transition: 'ConfChangeTransitionAuto', changes: [] },
  bytes: 0,
}

export function confChangePayload(change: ConfChange | ConfChangeV2): Payload {
  if (!('changes' in change))
    return { type: 'EntryConfChange', data: change, bytes: singleBytes(change) + contextBytes(change.context) }
  const changes = change.changes.reduce((sum, single) => sum + 2 + singleBytes(single), 0)
  return { type: 'EntryConfChangeV2', data: change, bytes: 2 + changes + contextBytes(change.context) }
}

/** The configuration change in a log entry, if it has one. */
export function confChangeOf(payload: Payload): ConfChangeV2 | undefined {
  switch (payload.type) {
    case 'EntryNormal':
      return undefined
    case 'EntryConfChange':
      return asV2(payload.data)
    case 'EntryConfChangeV2':
      return payload.data
  }
}

export function asV2(change: ConfChange | ConfChangeV2): ConfChangeV2 {
  if ('changes' in change) return change
  const { type, nodeId, context } = change
  const changes = [{ type, nodeId }]
  return { transition: 'ConfChangeTransitionAuto', changes, ...(context !== undefined && { context }) }
}

function singleBytes({ nodeId }: ConfChangeSingle): number {
  return 3 + varintBytes(nodeId)
}

function contextBytes(context: string | undefined): number {
  return context === undefined ? 0 : 1 + varintBytes(context.length) + context.length
}
