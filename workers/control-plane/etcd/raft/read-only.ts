// The queue of reads that wait for a quorum to confirm this member's leadership. Each heartbeat carries the number of
// reads requested so far, and its response acknowledges all of them. Like read_only.go.

import type { Message } from './message.ts'
import { type JointVoters, jointCommittedIndex } from './quorum/joint.ts'

type WaitingRead = { readonly request: Message; readonly index: number }

export class ReadOnly {
  #waiting: WaitingRead[] = []
  #confirmed = 0
  readonly #acked = new Map<number, number>()

  /** `index` is the commit index when the request arrived, which the read must observe. */
  add(request: Message, index: number): void {
    this.#waiting.push({ request, index })
  }

  /** The heartbeat context that covers all pending reads. Undefined if there are none. */
  get position(): number | undefined {
    return this.#waiting.length === 0 ? undefined : this.#confirmed + this.#waiting.length
  }

  ack(member: number, position: number): void {
    this.#acked.set(member, Math.max(this.#acked.get(member) ?? 0, position))
  }

  /** Removes and returns the reads that a quorum has confirmed. */
  takeConfirmed(voters: JointVoters): readonly WaitingRead[] {
    const confirmed = jointCommittedIndex(voters, (member) => this.#acked.get(member))
    const reads = this.#waiting.splice(0, Math.max(confirmed - this.#confirmed, 0))
    this.#confirmed += reads.length
    return reads
  }
}
