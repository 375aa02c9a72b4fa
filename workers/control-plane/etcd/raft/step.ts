// The entry point for every message. Like Step in raft.go.
//
// Terms are compared first: a higher term makes this member a follower, except during a pre-vote or a leader's lease,
// and a lower term marks the message as stale. The handlers for each role therefore see only messages that are current.
import { appliedSnapshot, appliedTo } from './applied.ts'
import { stepCandidate } from './candidate.ts'
import { describeVote, hup, onVoteRequest } from './election.ts'
import { encodedSize, payloadSize } from './entry-size.ts'
import { stepFollower } from './follower.ts'
import { stepLeader } from './leader.ts'
import { hex } from './logger.ts'
import { type Message, none } from './message.ts'
import type { ProposalDropped } from './proposal.ts'
import type { Raft } from './raft.ts'

/** Returns undefined, unless the message is a proposal that was dropped. */
export function step(raft: Raft, message: Message): ProposalDropped | undefined {
  const { type, term } = message
  if (term > raft.term) {
    if (isLeaseInForce(raft, message)) return undefined
    followHigherTerm(raft, message)
  } else if (term !== 0 && term < raft.term) {
    onLowerTerm(raft, message)
    return undefined
  }
  switch (type) {
    case 'MsgHup':
      hup(raft, raft.config.preVote ? 'CampaignPreElection' : 'CampaignElection')
      return undefined
    case 'MsgStorageAppendResp':
      if (message.index !== 0) raft.log.unstable.stableTo(message.index, message.logTerm)
      if (message.snapshot) appliedSnapshot(raft, message.snapshot)
      return undefined
    case 'MsgStorageApplyResp':
      onApplied(raft, message)
      return undefined
    case 'MsgVote':
    case 'MsgPreVote':
      onVoteRequest(raft, message)
      return undefined
    default:
      return stepRole(raft, message)
  }
}

function stepRole(raft: Raft, message: Message): ProposalDropped | undefined {
  switch (raft.role) {
    case 'StateLeader':
      return stepLeader(raft, message)
    case 'StateFollower':
      return stepFollower(raft, message)
    case 'StateCandidate':
    case 'StatePreCandidate':
      return stepCandidate(raft, message)
  }
}

/** A member that has recently heard from a leader ignores vote requests, unless they are for a leadership transfer. */
function isLeaseInForce(raft: Raft, message: Message): boolean {
  const { type, context } = message
  if ((type !== 'MsgVote' && type !== 'MsgPreVote') || context === 'CampaignTransfer') return false
  const { checkQuorum, electionTick } = raft.config
  const remaining = electionTick - raft.electionElapsed
  if (!checkQuorum || raft.lead === none || remaining <= 0) return false
  raft.logger.info(`${describeVote(raft, 'ignored', message)}: lease is not expired (remaining ticks: ${remaining})`)
  return true
}

/** A pre-vote request and a granted pre-vote carry a term that has not begun, so neither changes the local term. */
function followHigherTerm(raft: Raft, { type, from, term, reject }: Message): void {
  if (type === 'MsgPreVote' || (type === 'MsgPreVoteResp' && !reject)) return
  raft.logger.info(
    `${hex(raft.id)} [term: ${raft.term}] received a ${type} message with higher term from ${hex(from)} [term: ${term}]`,
  )
  const isFromLeader = type === 'MsgApp' || type === 'MsgHeartbeat' || type === 'MsgSnap'
  raft.becomeFollower(term, isFromLeader ? from : none)
}

function onLowerTerm(raft: Raft, message: Message): void {
  const { type, from, term } = message
  const { id, config, logger } = raft
  if ((config.checkQuorum || config.preVote) && (type === 'MsgHeartbeat' || type === 'MsgApp')) {
    // The sender is a stale leader that would ignore this member's vote requests. The response's higher term makes it
    // step down, so that this member, whose term has run ahead, is not excluded forever.
    raft.send({ type: 'MsgAppResp', to: from })
  } else if (type === 'MsgPreVote') {
    // Dropping the request could leave the cluster without a leader while its members are switching to pre-vote.
    logger.info(describeVote(raft, 'rejected', message))
    raft.send({ type: 'MsgPreVoteResp', to: from, term: raft.term, reject: true })
  } else if (type === 'MsgStorageAppendResp') {
    // The entries may have been overwritten since. A snapshot is committed state, so it is valid in any term.
    if (message.index !== 0)
      logger.info(
        `${hex(id)} [term: ${raft.term}] ignored entry appends from a ${type} message with lower term [term: ${term}]`,
      )
    if (message.snapshot) appliedSnapshot(raft, message.snapshot)
  } else
    logger.info(
      `${hex(id)} [term: ${raft.term}] ignored a ${type} message with lower term from ${hex(from)} [term: ${term}]`,
    )
}

function onApplied(raft: Raft, { entries }: Message): void {
  const last = entries.at(-1)
  if (!last) return
  appliedTo(raft, last.index, encodedSize(entries))
  raft.uncommittedSize = Math.max(raft.uncommittedSize - payloadSize(entries), 0)
}
