// What a readable file descriptor has to offer: the content of a pipe, a file or a terminal. All processes that share
// the descriptor consume the same buffer.
import type { ChildProcess } from '#workers/simulation/host.ts'

export class InputBuffer {
  readonly isTerminal: boolean
  /** Called before a read. With `isRaw`, the reader wants Ctrl-C as a character. */
  onDemand: ((isRaw: boolean) => void) | undefined
  onDrain: (() => void) | undefined
  #text = ''
  #isEnded = false
  /** What was typed after a Ctrl-D that nobody has read yet. */
  #later: (string | undefined)[] = []
  readonly #listeners = new Set<() => void>()
  #interruptHandlers: { readonly process: ChildProcess; readonly handle: () => void }[] = []

  constructor(isTerminal = false) {
    this.isTerminal = isTerminal
  }

  static of(text: string): InputBuffer {
    const buffer = new InputBuffer()
    buffer.write(text)
    buffer.write(undefined)
    return buffer
  }

  get text(): string {
    return this.#text
  }

  /** Whether end of file follows `text`. */
  get isEnded(): boolean {
    return this.#isEnded
  }

  /** Undefined is end of file. */
  write(text: string | undefined): void {
    if (!this.#isEnded) {
      this.#text += text ?? ''
      this.#isEnded = text === undefined
    } else if (this.isTerminal) this.#later.push(text)
    for (const listener of [...this.#listeners]) listener()
  }

  take(length = this.#text.length): string {
    const taken = this.#text.slice(0, length)
    this.#text = this.#text.slice(length)
    if (this.#text === '') this.onDrain?.()
    return taken
  }

  unread(text: string): void {
    this.#text = text + this.#text
  }

  /** On a terminal, end of file ends one read only. */
  takeEnd(): void {
    if (!this.isTerminal) return
    this.#isEnded = false
    for (const text of this.#later.splice(0)) this.write(text)
  }

  /** Returns to the read position of a checkpoint. */
  restore(text: string, isEnded: boolean): void {
    this.#text = text
    this.#isEnded = isEnded
  }

  /** Starts over, and returns the text that nobody has read. */
  reset(): string {
    const unread = this.take() + this.#later.splice(0).join('')
    this.#isEnded = false
    return unread
  }

  /** Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Ctrl-C goes to the last process that asked for it and still runs. Undefined withdraws the request. */
  onInterrupt(process: ChildProcess, handle: (() => void) | undefined): void {
    this.#interruptHandlers = this.#interruptHandlers.filter((one) => one.process.alive && one.process !== process)
    if (handle) this.#interruptHandlers.push({ process, handle })
  }

  /** Returns whether any process asked for Ctrl-C. */
  interrupt(): boolean {
    const handler = this.#interruptHandlers.findLast(({ process }) => process.alive)
    handler?.handle()
    return handler !== undefined
  }
}
