// A linearizable read sees everything that was committed when it arrived. The leader, confirmed by a quorum, names the
// index that this member must apply first. Reads that arrive during one ReadIndex request share the next. Like
// linearizableReadLoop in server/etcdserver/v3_server.go.
import type { EtcdError } from '../../protocols/etcd.ts'
import type { Timer } from '../../simulation/agenda.ts'
import type { Host } from '../../simulation/host.ts'
import { etcdError } from './etcd-error.ts'
import type { ReadState } from './raft/raft.ts'

type Reader = { readonly cause: number; readonly then: (error: EtcdError | undefined) => void }

const retryMs = 500

export class LinearizableReads {
  readonly #host: Host
  readonly #timeoutMs: number
  readonly #ask: (question: object) => void
  readonly #applied: () => number
  #waiting: Reader[] = []
  /** The readers of the pending ReadIndex request. */
  #asking: readonly Reader[] = []
  #question: object | undefined
  /** Readers that wait until their index has been applied. */
  #confirmed: { readonly index: number; readonly readers: readonly Reader[] }[] = []
  #retry: Timer | undefined
  #limit: Timer | undefined

  /** `ask` sends a ReadIndex request to the leader. It may be lost. */
  constructor(host: Host, timeoutMs: number, ask: (question: object) => void, applied: () => number) {
    this.#host = host
    this.#timeoutMs = timeoutMs
    this.#ask = ask
    this.#applied = applied
  }

  add(then: (error: EtcdError | undefined) => void): void {
    this.#waiting.push({ cause: this.#host.cause, then })
    if (this.#question === undefined) this.#next()
  }

  onReadStates(states: readonly ReadState[]): void {
    for (const { index, request } of states) {
      if (request !== this.#question) continue
      const readers = this.#asking
      this.#end()
      if (this.#applied() >= index) notify(this.#host, readers, undefined)
      else this.#confirmed.push({ index, readers })
    }
  }

  /** Releases the readers that wait for this index or an earlier one. */
  appliedTo(index: number): void {
    if (this.#confirmed.length === 0) return
    const ready = this.#confirmed.filter((one) => one.index <= index)
    if (ready.length === 0) return
    this.#confirmed = this.#confirmed.filter((one) => one.index > index)
    for (const { readers } of ready) notify(this.#host, readers, undefined)
  }

  /** Called when the leader that got the request has been replaced. */
  leaderChanged(): void {
    if (this.#question === undefined) return
    const readers = this.#asking
    this.#end()
    notify(this.#host, readers, etcdError('leader-changed'))
  }

  /** Resends the request: a leader can serve it only once it has committed an entry in its term. */
  askAgain(): void {
    if (this.#question !== undefined) this.#ask(this.#question)
  }

  #next(): void {
    this.#asking = this.#waiting
    this.#waiting = []
    this.#question = {}
    const { clock } = this.#host
    const { cause } = this.#host
    this.#host.cause = 0
    this.#retry = clock.every(retryMs, () => this.askAgain())
    this.#limit = clock.after(this.#timeoutMs, () => {
      const readers = this.#asking
      this.#end()
      notify(this.#host, readers, etcdError('timeout'))
    })
    this.#host.cause = cause
    this.#ask(this.#question)
  }

  #end(): void {
    this.#retry?.cancel()
    this.#limit?.cancel()
    this.#question = undefined
    this.#asking = []
    if (this.#waiting.length > 0) this.#next()
  }
}

function notify(host: Host, readers: readonly Reader[], error: EtcdError | undefined): void {
  const before = host.cause
  for (const { cause, then } of readers) {
    host.cause = cause
    then(error)
  }
  host.cause = before
}
