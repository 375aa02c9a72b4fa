// The event queue, which defines virtual time.
//
// Entries fire in order of time, and entries with the same time fire in the order in which they were scheduled. Time
// never goes back and never depends on the wall clock, so a run depends only on its seed and its inputs.
import { DueHeap, isBefore } from './due-heap.ts'

/** A handle on a scheduled entry. Canceling it after it has fired does nothing. */
export type Timer = { readonly atMs: number; cancel(): void }

/** An entry's callback as an object, which saves a closure on hot paths. */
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
 * Called between the entries of a busy instant, to yield to the JavaScript event loop. Until the promise resolves,
 * other work may run, provided that it only reads the simulation. Programs cannot observe the pause.
 */
export type GiveWay = () => Promise<void> | undefined

/** The options of {@link Agenda.run}. */
export type RunOptions = {
  /** Virtual time in ms up to which to run, inclusive. */
  untilMs: number
  /** Called after every instant. Returning true stops the run early, as when a time slice or a step is finished. */
  shouldStop?: () => boolean
}

/**
 * The virtual clock, in ms, and its pending entries.
 *
 * `cause` is the trace record whose consequences are being processed. An entry keeps the cause under which it was
 * scheduled, so causes survive every wait. Only one program is resumed at a time: after an entry resumes one, the
 * agenda settles (drains the microtask queue) before it fires the next.
 */
export class Agenda {
  nowMs = 0
  cause = 0
  /** Set once a user's program has run: a single entry may then take a second of real time. */
  hasSlowEntries = false
  /** Most entries are messages that are due almost at once. A separate heap saves sifting them past all the timers. */
  readonly #near = new DueHeap<Entry>()
  readonly #far = new DueHeap<Entry>()
  #order = 0
  #resumed = false
  /** Pending lazy loads, in request order. Each resumes its caller. */
  readonly #loads: (() => Promise<void>)[] = []
  readonly #settle: () => Promise<void>
  readonly #giveWay: GiveWay | undefined

  /**
   * `settle` must resolve after all pending microtasks have run, which takes one macrotask of the JavaScript runtime.
   */
  constructor(settle: () => Promise<void>, giveWay?: GiveWay) {
    this.#giveWay = giveWay
    this.#settle = settle
  }

  get size(): number {
    return this.#near.size + this.#far.size
  }

  /** Includes the entries that have fired or were canceled. */
  get scheduledCount(): number {
    return this.#order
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

  /** Schedules `fire` for the current instant, after the entries that are already due. */
  soon(fire: () => void, cause: number = this.cause): Timer {
    return this.schedule(this.nowMs, fire, cause)
  }

  /** Must be called by whatever resolves a promise that a program awaits, or calls an async function of a program. */
  noteResumed(): void {
    this.#resumed = true
  }

  /**
   * Loads code lazily. Virtual time stops and no entry fires until it has loaded. The caller resumes under the same
   * cause once all other programs are blocked, so the run does not depend on how long loading takes. A failed load ends
   * the run: `run` rejects, and the program never sees the error.
   */
  load<T>(code: () => Promise<T>): Promise<T> {
    this.#resumed = true
    const { cause } = this
    const loaded = code()
    // Avoid an unhandled rejection. The error surfaces through `settle`.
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
      await load().catch((error: unknown) => {
        // Every later `run` fails too, instead of going on without the program.
        this.#loads.unshift(load)
        this.#resumed = true
        throw error
      })
      await this.#settle()
    }
  }

  /** Fires entries up to `untilMs`. Returns true if it got there, and false if `shouldStop` stopped it. */
  async run({ untilMs, shouldStop }: RunOptions): Promise<boolean> {
    if (this.#resumed) await this.settle()
    for (let atMs = this.nextAtMs; atMs <= untilMs; atMs = this.nextAtMs) {
      this.nowMs = atMs
      for (let fired = 1; this.#fireNext(); fired++) {
        if (this.#resumed) {
          // `settle`, inlined to save a promise.
          this.#resumed = false
          await this.#settle()
          if (this.#loads.length > 0) await this.#handOverLoads()
        }
        const others =
          (fired > fewEntries || this.hasSlowEntries) && fired < endlessEntries ? this.#giveWay?.() : undefined
        if (others) await others
      }
      this.cause = 0
      if (shouldStop?.()) return false
    }
    this.nowMs = Math.max(this.nowMs, untilMs)
    this.cause = 0
    return true
  }

  /** Returns false if no entry is left in the current instant. */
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

  /** The heap that holds the earliest entry, if there is one. */
  #nextHeap(): DueHeap<Entry> {
    const near = firstOf(this.#near)
    const far = firstOf(this.#far)
    return near !== undefined && (far === undefined || isBefore(near, far)) ? this.#near : this.#far
  }
}

const nearMs = 2
/** Nearly all instants have at most this many entries, and skip the `giveWay` call. */
const fewEntries = 3
/** An instant with this many entries is an infinite loop. It stops yielding, so that the watchdog detects the hang. */
const endlessEntries = 100_000

/** Returns the earliest live entry, and discards the canceled entries before it. */
function firstOf(heap: DueHeap<Entry>): Entry | undefined {
  for (let top = heap.top; top !== undefined; top = heap.top) {
    if (top.task !== undefined) return top
    heap.pop()
  }
  return undefined
}
