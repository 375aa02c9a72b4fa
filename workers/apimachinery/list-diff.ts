// Differences between versions of a long list whose unchanged elements are shared by reference, such as the addresses of
// an Endpoints object. Comparing references is far cheaper than reading the elements.

/** `added` holds indexes of the new list, in ascending order. */
export type ListDiff<T> = { readonly removed: readonly T[]; readonly added: readonly number[] }

/** Bounds the search for new elements, which would be quadratic for unrelated lists. */
const maxMisses = 64
/** Shorter lists are cheaper to read again. */
const minLength = 16

/** The diff is always complete but not always minimal: an element that moved is both removed and added. */
export function diffByReference<T>(before: readonly T[], after: readonly T[]): ListDiff<T> {
  const removed: T[] = []
  const added: number[] = []
  let next = 0
  for (let i = 0; i < after.length; i++) {
    const element = after[i] as T
    const isNext = next < before.length && before[next] === element
    const found = isNext ? next : added.length < maxMisses ? before.indexOf(element, next) : -1
    if (found < 0) added.push(i)
    else for (; next++ < found; ) removed.push(before[next - 1] as T)
  }
  return { removed: removed.concat(before.slice(next)), added }
}

type Version<Value> = { readonly list: readonly unknown[]; readonly value: Value }

/** Keeps a result for the last version of each long list. It recognizes the next version by its first or last element. */
export class ListCache<Value> {
  readonly #byEnd = new WeakMap<object, Version<Value>>()

  /** The previous version's result, and what has changed since. */
  get(list: readonly unknown[]): (ListDiff<unknown> & { readonly value: Value }) | undefined {
    const previous = this.#previous(list)
    return previous && { value: previous.value, ...diffByReference(previous.list, list) }
  }

  set(list: readonly unknown[], value: Value): void {
    // Otherwise old elements would keep a chain of old versions alive.
    for (const end of endsOf(this.#previous(list)?.list ?? noElements)) this.#byEnd.delete(end)
    for (const end of endsOf(list)) this.#byEnd.set(end, { list, value })
  }

  #previous(list: readonly unknown[]): Version<Value> | undefined {
    for (const end of endsOf(list)) if (this.#byEnd.has(end)) return this.#byEnd.get(end)
    return undefined
  }
}

const noElements: readonly object[] = []

function endsOf(list: readonly unknown[]): readonly object[] {
  return list.length < minLength
    ? noElements
    : [list[0], list.at(-1)].filter((end): end is object => end instanceof Object)
}
