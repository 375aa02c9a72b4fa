/** `find` for objects that never change: it is asked once for each, and its answer lives as long as the object. */
export function memoize<Key extends object, Value>(find: (key: Key) => Value): (key: Key) => Value {
  const known = new WeakMap<Key, Value>()
  return (key) => {
    let value = known.get(key) as Value
    if (value === undefined && !known.has(key)) known.set(key, (value = find(key)))
    return value
  }
}
