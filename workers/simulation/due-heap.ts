// What is due, the earliest on top: a 4-ary heap. The times lie side by side in a list of their own, since with the timers of
// a thousand machines each look at an entry would be a look into memory that no cache holds.

/** Of two that are due at the same time, the one with the lower `order` comes first. */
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

  /** Entries must come in their `order`. */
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

  /** Takes away the top: the last entry sinks from there to its place. */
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
