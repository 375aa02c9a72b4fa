// Flow control for one follower: a sliding window of unacknowledged appends, each with its last index and size. It
// limits the number of messages and bytes that the leader sends ahead. Like tracker/inflights.go.

export class Inflights {
  readonly #maxMessages: number
  readonly #maxBytes: number
  /** The elements from `#start` on are in flight. Earlier ones have been acknowledged. */
  #indexes: number[] = []
  #sizes: number[] = []
  #start = 0
  #bytes = 0

  constructor(maxMessages: number, maxBytes: number) {
    this.#maxMessages = maxMessages
    this.#maxBytes = maxBytes
  }

  get count(): number {
    return this.#indexes.length - this.#start
  }

  /** The byte limit is soft: one message may exceed it. */
  get isFull(): boolean {
    return this.count >= this.#maxMessages || this.#bytes >= this.#maxBytes
  }

  add(lastIndex: number, bytes: number): void {
    if (this.isFull) throw new Error('an append is sent although too many are in flight')
    this.#indexes.push(lastIndex)
    this.#sizes.push(bytes)
    this.#bytes += bytes
  }

  /** Frees the appends up to `index`, which the follower has acknowledged. */
  freeUpTo(index: number): void {
    const indexes = this.#indexes
    while (this.#start < indexes.length && (indexes[this.#start] ?? 0) <= index)
      this.#bytes -= this.#sizes[this.#start++] ?? 0
    if (this.#start === indexes.length) this.reset()
    else if (this.#start > 64 && this.#start * 2 > indexes.length) this.#dropAcknowledged()
  }

  reset(): void {
    this.#indexes = []
    this.#sizes = []
    this.#start = 0
    this.#bytes = 0
  }

  #dropAcknowledged(): void {
    this.#indexes = this.#indexes.slice(this.#start)
    this.#sizes = this.#sizes.slice(this.#start)
    this.#start = 0
  }
}
