// The protobuf-encoded size of entries. The limits on message size, in-flight bytes and applied batches use this size.
import type { Entry } from './message.ts'

/** The longest prefix of `entries` that fits in `maxBytes`. It always includes the first entry. */
export function limitSize(entries: readonly Entry[], maxBytes: number): readonly Entry[] {
  if (maxBytes === Number.POSITIVE_INFINITY) return entries
  let bytes = 0
  for (const [position, entry] of entries.entries()) {
    bytes += encodedBytes(entry)
    if (bytes > maxBytes && position > 0) return entries.slice(0, position)
  }
  return entries
}

export function encodedSize(entries: readonly Entry[]): number {
  let bytes = 0
  for (const entry of entries) bytes += encodedBytes(entry)
  return bytes
}

/** The size of the payloads alone. A new leader's empty entry counts as 0. */
export function payloadSize(entries: readonly Entry[]): number {
  let bytes = 0
  for (const entry of entries) bytes += entry.bytes
  return bytes
}

/** Each field has a one-byte tag. The default type, `EntryNormal`, is not encoded. */
function encodedBytes({ type, term, index, bytes }: Entry): number {
  const payload = bytes === 0 ? 0 : 1 + varintBytes(bytes) + bytes
  return (type === 'EntryNormal' ? 0 : 2) + 1 + varintBytes(term) + 1 + varintBytes(index) + payload
}

export function varintBytes(value: number): number {
  let bytes = 1
  for (let rest = value; rest >= 128; rest /= 128) bytes++
  return bytes
}
