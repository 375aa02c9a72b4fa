// Changes of who belongs to the group, as they are proposed and written into the log. Like raftpb/confchange.go.

export type ConfChangeType =
  | 'ConfChangeAddNode'
  | 'ConfChangeRemoveNode'
  | 'ConfChangeUpdateNode'
  | 'ConfChangeAddLearnerNode'

export type ConfChangeSingle = { readonly type: ConfChangeType; readonly nodeId: number }

/** One change, as etcd proposes it. What `context` says is the application's business. */
export type ConfChange = ConfChangeSingle & { readonly context?: string }

/**
 * `Auto` takes the simple way for one change and goes through a joint configuration for several; `JointImplicit` always goes
 * through it and leaves it by itself; `JointExplicit` stays in it until an empty change is proposed.
 */
export type ConfChangeTransition =
  | 'ConfChangeTransitionAuto'
  | 'ConfChangeTransitionJointImplicit'
  | 'ConfChangeTransitionJointExplicit'

export type ConfChangeV2 = {
  readonly transition: ConfChangeTransition
  readonly changes: readonly ConfChangeSingle[]
  readonly context?: string
}

/** A configuration as it is kept in snapshots. While it is joint, decisions need the outgoing voters' majority too. */
export type ConfState = {
  readonly voters: readonly number[]
  readonly learners: readonly number[]
  readonly votersOutgoing: readonly number[]
  readonly learnersNext: readonly number[]
  readonly autoLeave: boolean
}

export function leavesJoint({ transition, changes }: ConfChangeV2): boolean {
  return transition === 'ConfChangeTransitionAuto' && changes.length === 0
}

/** Whether the change goes through a joint configuration. */
export function entersJoint({ transition, changes }: ConfChangeV2): boolean {
  return transition !== 'ConfChangeTransitionAuto' || changes.length > 1
}
