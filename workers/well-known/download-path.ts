import { utf8Bytes } from '../apimachinery/utf8.ts'
import { sha256 } from '../lib/hash.ts'

/** Where the machine `registry` keeps a real download. The reason for a failure is in the same path with `.failure`. */
export function downloadPath(url: string): string {
  return `/var/lib/internet/${sha256(Uint8Array.from(utf8Bytes(url)))}`
}
