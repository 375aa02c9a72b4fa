import type { WholeConfig } from './config.ts'
import type { Log } from './log.ts'
import type { Logger } from './logger.ts'
import type { Draft, NewMessage } from './message.ts'
import type { ReadOnly } from './read-only.ts'
import type { ProgressTracker } from './tracker/tracker.ts'

export type Role = 'StateFollower' | 'StateCandidate' | 'StateLeader' | 'StatePreCandidate'

/** What log replication and membership changes need of a Raft instance. */
export type RaftCore = {
  readonly config: WholeConfig
  readonly id: number
  readonly log: Log
  readonly tracker: ProgressTracker
  readonly logger: Logger
  readonly term: number
  readonly role: Role
  readonly readOnly: ReadOnly
  leadTransferee: number
  send(draft: Draft): void
  post(message: NewMessage): void
  becomeFollower(term: number, lead: number): void
}
