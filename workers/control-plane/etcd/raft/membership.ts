// Switches a member to a new configuration. A change takes effect when its entry is applied, not when it is appended. A
// leader then starts replicating to the new members.

import { type ConfChange, type ConfChangeV2, type ConfState, entersJoint, leavesJoint } from './conf-change.ts'
import { asV2 } from './conf-change-payload.ts'
import { type BeginProgress, changed, changeSimply, enterJoint, leaveJoint, type Membership } from './group-change.ts'
import { hex } from './logger.ts'
import { none } from './message.ts'
import { isVoter } from './quorum/joint.ts'
import type { RaftCore } from './raft-core.ts'
import { broadcastAppend, maybeCommit, sendEntries } from './replication.ts'
import { confStateOf, describeGroup } from './tracker/group.ts'

export function applyConfChange(raft: RaftCore, change: ConfChange | ConfChangeV2): ConfState {
  const whole = asV2(change)
  const { transition, changes } = whole
  const begin = beginProgress(raft)
  const outcome = leavesJoint(whole)
    ? leaveJoint(raft.tracker, begin)
    : entersJoint(whole)
      ? enterJoint(raft.tracker, changes, transition !== 'ConfChangeTransitionJointExplicit', begin)
      : changeSimply(raft.tracker, changes, begin)
  return switchTo(raft, changed(outcome))
}

/**
 * A new member is probed from the end of the log. It starts as recently active, so that CheckQuorum does not make the
 * leader step down before the member could respond.
 */
export function beginProgress(raft: RaftCore): BeginProgress {
  const next = Math.max(raft.log.lastIndex, 1)
  return (isLearner) => {
    const progress = raft.tracker.newProgress(next, isLearner)
    progress.recentActive = true
    return progress
  }
}

export function switchTo(raft: RaftCore, { group, progress }: Membership): ConfState {
  const { id, tracker } = raft
  tracker.adopt(group, progress)
  raft.logger.info(`${hex(id)} switched to configuration ${describeGroup(group)}`)
  const confState = confStateOf(group)
  if (raft.role !== 'StateLeader') return confState
  if (tracker.progress.get(id)?.isLearner ?? true) {
    if (raft.config.stepDownOnRemoval) raft.becomeFollower(raft.term, none)
    return confState
  }
  if (confState.voters.length > 0) bringLogToAll(raft)
  return confState
}

function bringLogToAll(raft: RaftCore): void {
  const { progress, group } = raft.tracker
  // A smaller quorum may commit more entries.
  if (maybeCommit(raft)) broadcastAppend(raft)
  else for (const [id, one] of progress) if (id !== raft.id) sendEntries(raft, id, one)
  if (raft.leadTransferee !== none && !isVoter(group.voters, raft.leadTransferee)) raft.leadTransferee = none
}
