// Advances the applied index once the application has applied entries or a snapshot. A leader then proposes to leave a
// joint configuration, if that has `autoLeave` set.
import { leaveJoint } from './conf-change-payload.ts'
import type { Snapshot } from './message.ts'
import { propose } from './proposal.ts'
import type { Raft } from './raft.ts'
import { describeGroup } from './tracker/group.ts'

export function appliedTo(raft: Raft, index: number, bytes: number): void {
  const applied = Math.max(index, raft.log.applied)
  raft.log.appliedTo(applied, bytes)
  if (!raft.tracker.group.autoLeave || applied < raft.pendingConfIndex || raft.role !== 'StateLeader') return
  // This proposal is dropped only during a leadership transfer. The next leader, or the next applied entry, retries it.
  const rejection = propose(raft, [leaveJoint])
  const joint = describeGroup(raft.tracker.group)
  if (rejection)
    raft.logger.debug(`not initiating automatic transition out of joint configuration ${joint}: ${rejection}`)
  else raft.logger.info(`initiating automatic transition out of joint configuration ${joint}`)
}

export function appliedSnapshot(raft: Raft, { index }: Snapshot): void {
  raft.log.unstable.stableSnapshotTo(index)
  appliedTo(raft, index, 0)
}
