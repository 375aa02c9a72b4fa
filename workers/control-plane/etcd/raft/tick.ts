// Advances Raft's logical clock. A member campaigns when its election timeout expires. The leader sends heartbeats, and
// checks that a quorum is still active.
import { makeMessage, none } from './message.ts'
import type { Raft } from './raft.ts'
import { step } from './step.ts'

export function tick(raft: Raft): void {
  if (raft.role === 'StateLeader') tickLeader(raft)
  else tickElection(raft)
}

function tickElection(raft: Raft): void {
  raft.electionElapsed++
  if (!raft.isPromotable || raft.electionElapsed < raft.randomizedElectionTimeout) return
  raft.electionElapsed = 0
  step(raft, makeMessage({ type: 'MsgHup', from: raft.id }))
}

function tickLeader(raft: Raft): void {
  const { electionTick, heartbeatTick, checkQuorum } = raft.config
  raft.heartbeatElapsed++
  raft.electionElapsed++
  if (raft.electionElapsed >= electionTick) {
    raft.electionElapsed = 0
    if (checkQuorum) step(raft, makeMessage({ type: 'MsgCheckQuorum', from: raft.id }))
    // Abort a leadership transfer that has not finished within an election timeout.
    if (raft.role === 'StateLeader') raft.leadTransferee = none
  }
  if (raft.role !== 'StateLeader' || raft.heartbeatElapsed < heartbeatTick) return
  raft.heartbeatElapsed = 0
  step(raft, makeMessage({ type: 'MsgBeat', from: raft.id }))
}
