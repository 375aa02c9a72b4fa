// How a run stores a cloned repository: as one download, which is gzipped JSON. This is part of the recording format.
import { gunzipSync, gzipSync, strFromU8, strToU8 } from 'fflate'
import type { GitSnapshot } from './internet.ts'

/** JSON may need six characters for a byte, but text needs about one. */
const maxJsonBytes = 64 * 2 ** 20

export function packSnapshot(snapshot: GitSnapshot): Uint8Array {
  return gzipSync(strToU8(JSON.stringify(snapshot)), { mtime: 0 })
}

/** The JSON, or '' for bytes that `packSnapshot` did not write. They may come from somebody else's link. */
export function unpackSnapshot(bytes: Uint8Array): string {
  try {
    const size = new DataView(bytes.slice(-4).buffer).getUint32(0, true)
    return size > maxJsonBytes ? '' : strFromU8(gunzipSync(bytes, { out: new Uint8Array(size) }))
  } catch {
    return ''
  }
}
