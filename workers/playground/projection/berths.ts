// Assigns each pod a slot in the diagram, on its machine or, under '', among the unscheduled pods. A pod keeps its slot
// until it is gone from both the API and the machine. A new pod takes the first free slot.

export type Berth = { readonly hold: string; readonly place: number }

type Hold = {
  /** The UID of the pod in each slot, or '' for a free slot. */
  readonly places: string[]
  /** No slot before this index is free. */
  free: number
}

export class Berths {
  readonly #holds: Map<string, Hold>
  readonly #berths: Map<string, Berth>

  constructor(from?: Berths) {
    this.#berths = new Map(from?.entries())
    this.#holds = new Map()
    if (from) for (const [name, { places, free }] of from.#holds) this.#holds.set(name, { places: [...places], free })
  }

  get size(): number {
    return this.#berths.size
  }

  of(uid: string): Berth | undefined {
    return this.#berths.get(uid)
  }

  entries(): IterableIterator<[string, Berth]> {
    return this.#berths.entries()
  }

  /** The UIDs of the pods on a machine by slot, with '' for a free slot. */
  in(hold: string): readonly string[] {
    return this.#holds.get(hold)?.places ?? []
  }

  enter(uid: string, name: string): void {
    this.leave(uid)
    const hold = this.#holds.get(name) ?? { places: [], free: 0 }
    this.#holds.set(name, hold)
    const { places } = hold
    let place = hold.free
    while (place < places.length && places[place] !== '') place++
    places[place] = uid
    hold.free = place + 1
    this.#berths.set(uid, { hold: name, place })
  }

  leave(uid: string): void {
    const berth = this.#berths.get(uid)
    const hold = berth && this.#holds.get(berth.hold)
    if (!berth || !hold) return
    this.#berths.delete(uid)
    hold.places[berth.place] = ''
    hold.free = Math.min(hold.free, berth.place)
    while (hold.places.length > 0 && hold.places.at(-1) === '') hold.places.pop()
  }
}
