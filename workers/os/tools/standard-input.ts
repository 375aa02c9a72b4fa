// Standard input as a stream that is read on demand. A tool that never reads takes nothing from a shared input.
import type { Host, Signal } from '../../simulation/host.ts'
import { Failure } from '../admin/command.ts'

const maxLength = 64 * 1024 ** 2

export class StandardInput {
  readonly #host: Host
  readonly #beforeWaiting: () => void
  #arrived: Signal | undefined
  #text = ''
  #hasEnded = false

  constructor(host: Host, beforeWaiting: () => void) {
    this.#host = host
    this.#beforeWaiting = beforeWaiting
  }

  /** What has arrived, waiting if nothing has. Undefined at the end. */
  async read(): Promise<string | undefined> {
    while (this.#text === '' && !this.#hasEnded) await this.#wait()
    return this.#take(this.#text.length)
  }

  /** With its newline. */
  async readLine(): Promise<string | undefined> {
    while (!this.#text.includes('\n') && !this.#hasEnded) await this.#wait()
    return this.#take(this.#text.indexOf('\n') + 1 || this.#text.length)
  }

  async readAll(): Promise<string> {
    while (!this.#hasEnded) await this.#wait()
    return this.#take(this.#text.length) ?? ''
  }

  #take(length: number): string | undefined {
    const text = this.#text.slice(0, length)
    this.#text = this.#text.slice(length)
    return text || undefined
  }

  #wait(): Promise<void> {
    if (this.#text.length > maxLength) throw new Failure(`${this.#host.calledAs}: input exceeds the limit of 64 MiB`)
    this.#beforeWaiting()
    if (this.#arrived) return this.#arrived.wait()
    const arrived = this.#host.signal()
    this.#arrived = arrived
    this.#host.stdio.onStdin((text) => {
      if (text === undefined) this.#hasEnded = true
      else this.#text += text
      arrived.notify()
    })
    return arrived.wait()
  }
}
