// The configuration of a Raft member: timeouts, limits and optional features. Like Config in raft.go.
import type { Logger } from './logger.ts'
import type { Storage } from './storage.ts'

export type RaftConfig = {
  /** Greater than 0. */
  readonly id: number
  /** The ticks without a leader after which a member campaigns. The actual timeout is randomized, up to twice this. */
  readonly electionTick: number
  /** The ticks between a leader's heartbeats. Must be less than `electionTick`. */
  readonly heartbeatTick: number
  readonly storage: Storage
  readonly logger: Logger
  readonly random: { below(bound: number): number }
  /** The last applied index before a restart. */
  readonly applied?: number
  /** Requests storage writes and applies through messages to local threads, which respond with messages. */
  readonly asyncStorageWrites?: boolean
  /** The maximum bytes of entries in one append. At least one entry is always sent. */
  readonly maxSizePerMessage?: number
  /** The maximum bytes of committed entries that the application may be applying. Default: `maxSizePerMessage`. */
  readonly maxCommittedSizePerReady?: number
  /** The maximum bytes of uncommitted proposals. Beyond it, new proposals are dropped. */
  readonly maxUncommittedSize?: number
  readonly maxInflightMessages?: number
  readonly maxInflightBytes?: number
  /**
   * A leader steps down without recent contact with a quorum, and a member with a live leader ignores vote requests.
   */
  readonly checkQuorum?: boolean
  /** Check that an election could be won before incrementing the term. */
  readonly preVote?: boolean
  /** `safe` confirms leadership with a quorum before each read. `lease-based` relies on the clock and `checkQuorum`. */
  readonly readOnly?: 'safe' | 'lease-based'
  readonly disableProposalForwarding?: boolean
  readonly disableConfChangeValidation?: boolean
  /** A leader that is removed or becomes a learner steps down at once. */
  readonly stepDownOnRemoval?: boolean
}

/** A config with all defaults filled in. */
export type WholeConfig = Required<RaftConfig>

export function wholeConfig(config: RaftConfig): WholeConfig {
  const maxSizePerMessage = config.maxSizePerMessage ?? Number.POSITIVE_INFINITY
  const whole: WholeConfig = {
    applied: 0,
    asyncStorageWrites: false,
    maxSizePerMessage,
    maxCommittedSizePerReady: maxSizePerMessage,
    maxUncommittedSize: Number.POSITIVE_INFINITY,
    maxInflightMessages: Number.POSITIVE_INFINITY,
    maxInflightBytes: Number.POSITIVE_INFINITY,
    checkQuorum: false,
    preVote: false,
    readOnly: 'safe',
    disableProposalForwarding: false,
    disableConfChangeValidation: false,
    stepDownOnRemoval: false,
    ...config,
  }
  const fault = faultOf(whole)
  if (fault !== undefined) throw new Error(fault)
  return whole
}

function faultOf(config: WholeConfig): string | undefined {
  if (config.id <= 0) return 'the id of a member has to be greater than 0'
  if (config.heartbeatTick <= 0) return 'heartbeat tick must be greater than 0'
  if (config.electionTick <= config.heartbeatTick) return 'election tick must be greater than heartbeat tick'
  if (config.maxInflightMessages <= 0) return 'max inflight messages must be greater than 0'
  if (config.maxInflightBytes < config.maxSizePerMessage && config.maxInflightBytes !== Number.POSITIVE_INFINITY)
    return 'max inflight bytes must be >= max message size'
  if (config.readOnly === 'lease-based' && !config.checkQuorum)
    return 'CheckQuorum must be enabled when ReadOnlyOption is ReadOnlyLeaseBased'
  return undefined
}
