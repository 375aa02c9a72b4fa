// What the trace was told of API objects. Each of several API servers hears of every change, in order, so that most come more
// than once; and one that was cut off from etcd reads a list, which says how things are and not what has happened.

export type Write = {
  readonly type: 'write'
  readonly verb: 'created' | 'modified' | 'deleted'
  readonly ref: Readonly<Record<'group' | 'kind' | 'namespace' | 'name' | 'uid', string>>
  readonly resourceVersion: number
  readonly object: unknown
  readonly manager: string
}
export type WriteRecord = { readonly id: number; readonly atMs: number; readonly cause: number } & Write

/** All objects of one kind as they were at a revision of the store. */
export type ObjectList = {
  readonly group: string
  readonly kind: string
  readonly resourceVersion: number
  /** When it was asked for: what had been told by then is no newer. */
  readonly askedAtMs: number
  readonly objects: Iterable<Omit<Write, 'type' | 'verb'>>
  readonly refOf: (object: unknown) => Write['ref']
  /** The last state of an object that is there no more. */
  readonly lastState: (object: unknown) => unknown
}

/** The part of an object's last record that is kept for as long as the object. */
type Told = Pick<WriteRecord, 'id' | 'atMs' | 'resourceVersion' | 'object'>
type Kind = { resourceVersion: number; toldAtMs: number; readonly objects: Map<string, Told> }

/** Deleted objects that are remembered, for servers that hear of it late. */
const mostDeleted = 8192

export class ToldObjects {
  readonly #kinds = new Map<string, Kind>()
  readonly #deleted = new Map<string, Told>()

  /** The record that told this, or something newer, already; 0 where it is forgotten. */
  recordOf({ ref, resourceVersion }: Omit<Write, 'type'>): number | undefined {
    const kind = this.#kindOf(ref)
    if (resourceVersion > kind.resourceVersion) return undefined
    const told = kind.objects.get(ref.uid) ?? this.#deleted.get(ref.uid)
    // A transaction writes many objects at one revision: each is news once.
    if (resourceVersion === kind.resourceVersion && (told?.resourceVersion ?? 0) < resourceVersion) return undefined
    return told?.id ?? 0
  }

  add({ id, atMs, ref, verb, resourceVersion, object }: WriteRecord): void {
    const told = { id, atMs, resourceVersion, object }
    const kind = this.#kindOf(ref)
    kind.resourceVersion = Math.max(kind.resourceVersion, resourceVersion)
    kind.toldAtMs = atMs
    if (verb !== 'deleted') {
      kind.objects.set(ref.uid, told)
      return
    }
    kind.objects.delete(ref.uid)
    this.#deleted.set(ref.uid, told)
    if (this.#deleted.size > mostDeleted) this.#deleted.delete(this.#deleted.keys().next().value ?? '')
  }

  stored(group: string, kind: string): readonly unknown[] {
    return Array.from(this.#kindOf({ group, kind }).objects.values(), ({ object }) => object)
  }

  /** What a list says that was not told yet, oldest first: also that a store was put back to what it had been. */
  takeIn(list: ObjectList): readonly Write[] {
    const { resourceVersion, askedAtMs } = list
    const kind = this.#kindOf(list)
    const isNewer = (told: Told | undefined) =>
      told !== undefined && told.atMs >= askedAtMs && told.resourceVersion > resourceVersion
    const news: Write[] = []
    const listed = new Set<string>()
    for (const entry of list.objects) {
      const { uid } = entry.ref
      listed.add(uid)
      const told = kind.objects.get(uid)
      if (told?.resourceVersion === entry.resourceVersion || isNewer(told ?? this.#deleted.get(uid))) continue
      news.push({ ...entry, type: 'write', verb: told ? 'modified' : 'created' })
    }
    news.sort((a, b) => a.resourceVersion - b.resourceVersion)
    for (const [uid, told] of kind.objects) {
      if (listed.has(uid) || isNewer(told)) continue
      const object = list.lastState(told.object)
      news.push({ type: 'write', verb: 'deleted', ref: list.refOf(object), resourceVersion, object, manager: '' })
    }
    if (resourceVersion > kind.resourceVersion || kind.toldAtMs < askedAtMs) kind.resourceVersion = resourceVersion
    return news
  }

  #kindOf({ group, kind }: { readonly group: string; readonly kind: string }): Kind {
    const name = `${kind}.${group}`
    const known = this.#kinds.get(name)
    if (known) return known
    const created: Kind = { resourceVersion: 0, toldAtMs: 0, objects: new Map() }
    this.#kinds.set(name, created)
    return created
  }
}
