// The event queue's priority queue: a 4-ary min-heap ordered by time. Times are kept in a parallel array, because with
// the timers of a thousand machines, dereferencing an entry for each comparison would miss the CPU cache.

/** `order` breaks ties between equal times, lowest first. */
type Due = { readonly atMs: number; readonly order: number }

export class DueHeap<Entry extends Due> {
  readonly #entries: Entry[] = []
  readonly #times: number[] = []

  get size(): number {
    return this.#entries.length
  }

  get top(): Entry | undefined {
    return this.#entries.length > 0 ? this.#entries[0] : undefined
  }

  /** Entries must be pushed in increasing `order`. */
  push(entry: Entry): void {
    const entries = this.#entries
    const times = this.#times
    let at = entries.length
    while (at > 0) {
      const up = (at - 1) >> 2
      if ((times[up] as number) <= entry.atMs) break
      entries[at] = entries[up] as Entry
      times[at] = times[up] as number
      at = up
    }
    entries[at] = entry
    times[at] = entry.atMs
  }

  /** Removes the top entry, and sifts the last entry down from the root. */
  pop(): void {
    const entries = this.#entries
    const times = this.#times
    const last = entries.length - 1
    for (let at = 0; at < last; ) {
      let least = last
      const end = Math.min(at * 4 + 5, last)
      for (let child = at * 4 + 1; child < end; child++) {
        const laterMs = (times[child] as number) - (times[least] as number)
        if (laterMs < 0 || (!laterMs && isBefore(entries[child] as Entry, entries[least] as Entry))) least = child
      }
      entries[at] = entries[least] as Entry
      times[at] = times[least] as number
      at = least
    }
    entries.pop()
    times.pop()
  }
}

export function isBefore(a: Due, b: Due): boolean {
  return a.atMs < b.atMs || (a.atMs === b.atMs && a.order < b.order)
}
