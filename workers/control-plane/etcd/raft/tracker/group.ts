// The cluster configuration: voters, in two sets during joint consensus, and learners, which receive the log but do not
// count toward a quorum. Like Config in tracker.go.
//
// Invariant: no member is both a voter and a learner. An outgoing voter that is being demoted waits in `learnersNext`
// until the joint configuration is left.
import type { ConfState } from '../conf-change.ts'
import { hex } from '../logger.ts'
import type { JointVoters } from '../quorum/joint.ts'

export type Group = {
  readonly voters: JointVoters
  readonly learners: ReadonlySet<number>
  readonly learnersNext: ReadonlySet<number>
  /** Leave the joint configuration as soon as it has been applied. */
  readonly autoLeave: boolean
}

const nobody: ReadonlySet<number> = new Set()

export const emptyGroup: Group = {
  voters: { incoming: nobody, outgoing: nobody },
  learners: nobody,
  learnersNext: nobody,
  autoLeave: false,
}

export function isJoint({ voters }: Group): boolean {
  return voters.outgoing.size > 0
}

export function confStateOf({ voters, learners, learnersNext, autoLeave }: Group): ConfState {
  return {
    voters: ascending(voters.incoming),
    learners: ascending(learners),
    votersOutgoing: ascending(voters.outgoing),
    learnersNext: ascending(learnersNext),
    autoLeave,
  }
}

export function describeGroup({ voters, learners, learnersNext, autoLeave }: Group): string {
  const outgoing = voters.outgoing.size > 0 ? `&&${members(voters.outgoing)}` : ''
  const words = [`voters=${members(voters.incoming)}${outgoing}`]
  if (learners.size > 0) words.push(`learners=${members(learners)}`)
  if (learnersNext.size > 0) words.push(`learners_next=${members(learnersNext)}`)
  if (autoLeave) words.push('autoleave')
  return words.join(' ')
}

function members(set: ReadonlySet<number>): string {
  return `(${ascending(set).map(hex).join(' ')})`
}

function ascending(set: ReadonlySet<number>): number[] {
  return [...set].sort((a, b) => a - b)
}
