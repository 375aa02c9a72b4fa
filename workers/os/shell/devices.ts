// The devices that people read from, for a value of some length: `head -c 32 /dev/urandom`.

import { fromUtf8 } from '../../apimachinery/utf8.ts'
import { drawnBytes } from '../../lib/drawn-bytes.ts'

const most = 10_000_000

/**
 * So many bytes of a device; undefined when there is none of that name. Who does not say how many gets enough for a password:
 * `tr -dc A-Za-z0-9 </dev/urandom | head -c 13`. A real device never ends.
 */
export function readDevice(path: string | undefined, nowMs: number, count = 4096): string | undefined {
  if (path === '/dev/null') return ''
  const length = Math.max(0, Math.min(most, count))
  if (path === '/dev/zero') return '\0'.repeat(length)
  if (path !== '/dev/urandom' && path !== '/dev/random') return undefined
  return fromUtf8(drawnBytes(`${nowMs}`, length))
}
