// Appends proposals to the leader's log. At most one configuration change may be pending at a time: another one is
// accepted only after it has been applied.
import type { ConfChangeV2 } from './conf-change.ts'
import { confChangeOf } from './conf-change-payload.ts'
import { describeConfChange } from './describe.ts'
import { hex } from './logger.ts'
import { none, type Payload } from './message.ts'
import type { Raft } from './raft.ts'
import { broadcastAppend } from './replication.ts'
import { describeGroup, isJoint } from './tracker/group.ts'

/** The proposal was not appended. The caller may retry it later. */
export const proposalDropped = 'raft proposal dropped'
export type ProposalDropped = typeof proposalDropped

export function propose(raft: Raft, payloads: readonly Payload[]): ProposalDropped | undefined {
  const { id, term, logger, leadTransferee } = raft
  if (payloads.length === 0) throw new Error(`${hex(id)} stepped empty MsgProp`)
  // The leader may have been removed from the configuration.
  if (!raft.tracker.progress.has(id)) return proposalDropped
  if (leadTransferee !== none) {
    logger.debug(
      `${hex(id)} [term ${term}] transfer leadership to ${hex(leadTransferee)} is in progress; dropping proposal`,
    )
    return proposalDropped
  }
  if (!raft.append(payloads.map((payload, at) => acceptable(raft, payload, at)))) return proposalDropped
  broadcastAppend(raft)
  return undefined
}

/** Returns the payload, or an empty entry in place of a configuration change that is not allowed now. */
function acceptable(raft: Raft, payload: Payload, at: number): Payload {
  const change = confChangeOf(payload)
  if (!change) return payload
  const fault = faultOf(raft, change)
  if (fault === undefined || raft.config.disableConfChangeValidation) {
    raft.pendingConfIndex = raft.log.lastIndex + at + 1
    return payload
  }
  raft.logger.info(
    `${hex(raft.id)} ignoring conf change ${describeConfChange(change)} at config ${describeGroup(raft.tracker.group)}: ${fault}`,
  )
  return { type: 'EntryNormal', data: undefined, bytes: 0 }
}

function faultOf({ pendingConfIndex, log, tracker }: Raft, { changes }: ConfChangeV2): string | undefined {
  if (pendingConfIndex > log.applied)
    return `possible unapplied conf change at index ${pendingConfIndex} (applied to ${log.applied})`
  const wantsLeave = changes.length === 0
  if (isJoint(tracker.group)) return wantsLeave ? undefined : 'must transition out of joint config first'
  return wantsLeave ? 'not in joint state; refusing empty conf change' : undefined
}
