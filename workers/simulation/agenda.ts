// The agenda is virtual time: what is due, in order. Two entries due at the same instant fire in the order in which
// they were scheduled, so a run depends on nothing but its seed and its inputs.
import { DueHeap, isBefore } from './due-heap.ts'

/** A handle on something scheduled; `cancel` after it fired does nothing. */
export type Timer = { readonly atMs: number; cancel(): void }

/** What an entry does when it is due; an object in place of a function spares one where there are very many. */
export type Task = { fire(): void }

class Entry implements Timer {
  readonly atMs: number
  readonly order: number
  readonly cause: number
  task: Task | (() => void) | undefined
  constructor(atMs: number, order: number, cause: number, task: Task | (() => void)) {
    this.atMs = atMs
    this.order = order
    this.cause = cause
    this.task = task
  }
  cancel(): void {
    this.task = undefined
  }
}

/**
 * Asked between the entries of an instant that has many: the surrounding JavaScript host may see to other things until the
 * promise resolves, as long as they only look at the simulation. No program can tell.
 */
export type GiveWay = () => Promise<void> | undefined

/** How a stretch of virtual time is run; see {@link Agenda.run}. */
export type RunOptions = {
  /** Virtual time in ms up to which to run, inclusive. */
  untilMs: number
  /** Asked after every instant; true ends the stretch early (a slice is used up, a step is done). */
  shouldStop?: () => boolean
}

/**
 * Virtual time in ms and the entries due in it.
 *
 * `cause` is the trace record whose consequences are happening now. An entry remembers the cause it was scheduled
 * under, so causes survive every wait. Only one program is resumed at a time: after an entry that resumed a program
 * the agenda settles (lets all microtasks run) before the next one fires.
 */
export class Agenda {
  nowMs = 0
  cause = 0
  /** Most entries are messages, due at once: in a heap of their own they need not pass all the timers. */
  readonly #near = new DueHeap<Entry>()
  readonly #far = new DueHeap<Entry>()
  #order = 0
  #resumed = false
  /** Code that was asked for, in the order of asking; each resumes who asked. */
  readonly #loads: (() => Promise<void>)[] = []
  readonly #settle: () => Promise<void>
  readonly #giveWay: GiveWay | undefined

  /** `settle` resolves after all pending microtasks have run: a macrotask hop of the surrounding JavaScript host. */
  constructor(settle: () => Promise<void>, giveWay?: GiveWay) {
    this.#giveWay = giveWay
    this.#settle = settle
  }

  get size(): number {
    return this.#near.size + this.#far.size
  }

  /** When the next entry is due, or Infinity. */
  get nextAtMs(): number {
    return this.#nextHeap().top?.atMs ?? Number.POSITIVE_INFINITY
  }

  schedule(atMs: number, task: Task | (() => void), cause: number = this.cause): Timer {
    const entry = new Entry(Math.max(atMs, this.nowMs), this.#order++, cause, task)
    const heap = atMs - this.nowMs <= nearMs ? this.#near : this.#far
    heap.push(entry)
    return entry
  }

  /** Same instant, after everything already due in it. */
  soon(fire: () => void, cause: number = this.cause): Timer {
    return this.schedule(this.nowMs, fire, cause)
  }

  /** Must be called by whatever resolves a promise that a program awaits, or calls an async function of a program. */
  noteResumed(): void {
    this.#resumed = true
  }

  /**
   * Brings in code that is not there yet. However long that takes, virtual time stands still and nothing else fires:
   * whoever asked goes on, under the same cause, when all others are blocked, as if the code had always been there.
   * Code that cannot be had ends the run: `run` rejects with the reason, and the program is not told.
   */
  load<T>(code: () => Promise<T>): Promise<T> {
    this.#resumed = true
    const { cause } = this
    const loaded = code()
    // Who waits for it is told by settle.
    loaded.catch(() => {})
    return new Promise((resolve) => {
      this.#loads.push(async () => {
        const part = await loaded
        this.cause = cause
        resolve(part)
      })
    })
  }

  /** Lets programs started outside any entry run until they block. */
  async settle(): Promise<void> {
    this.#resumed = false
    await this.#settle()
    await this.#handOverLoads()
  }

  async #handOverLoads(): Promise<void> {
    for (let load = this.#loads.shift(); load !== undefined; load = this.#loads.shift()) {
      await load()
      await this.#settle()
    }
  }

  /** Fires what is due until `untilMs`; returns true when it got there, false when `shouldStop` ended it. */
  async run({ untilMs, shouldStop }: RunOptions): Promise<boolean> {
    if (this.#resumed) await this.settle()
    for (let atMs = this.nextAtMs; atMs <= untilMs; atMs = this.nextAtMs) {
      this.nowMs = atMs
      for (let fired = 1; this.#fireNext(); fired++) {
        if (this.#resumed) {
          // As `settle`, without a promise of its own.
          this.#resumed = false
          await this.#settle()
          if (this.#loads.length > 0) await this.#handOverLoads()
        }
        const others = fired > fewEntries && fired < endlessEntries ? this.#giveWay?.() : undefined
        if (others) await others
      }
      this.cause = 0
      if (shouldStop?.()) return false
    }
    this.nowMs = Math.max(this.nowMs, untilMs)
    this.cause = 0
    return true
  }

  /** False when nothing is due now any more. */
  #fireNext(): boolean {
    const heap = this.#nextHeap()
    const entry = heap.top
    if (entry?.atMs !== this.nowMs) return false
    heap.pop()
    this.cause = entry.cause
    const { task } = entry
    entry.task = undefined
    if (typeof task === 'function') task()
    else task?.fire()
    return true
  }

  /** The one with the next entry on top, if there is any. */
  #nextHeap(): DueHeap<Entry> {
    const near = firstOf(this.#near)
    const far = firstOf(this.#far)
    return near !== undefined && (far === undefined || isBefore(near, far)) ? this.#near : this.#far
  }
}

const nearMs = 2
/** Nearly all instants have no more: they are spared the question whether to give way. */
const fewEntries = 3
/** An instant with so many goes round in circles. It no longer gives way, so that its silence shows that it hangs. */
const endlessEntries = 100_000

/** Drops what was cancelled before it. */
function firstOf(heap: DueHeap<Entry>): Entry | undefined {
  for (let top = heap.top; top !== undefined; top = heap.top) {
    if (top.task !== undefined) return top
    heap.pop()
  }
  return undefined
}
