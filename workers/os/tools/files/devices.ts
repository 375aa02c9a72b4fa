// The devices that never end. Tools that read a given number of bytes get all of them here.
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import { fromUtf8 } from '#workers/apimachinery/utf8.ts'
import type { Context } from '../context.ts'

export const maxTextBytes = 32 * 1024 ** 2

export function isEndless(path: string): boolean {
  return /^\/dev\/(zero|u?random)$/.test(path)
}

export function readEndless(io: Context, path: string, bytes: number): string {
  if (bytes > maxTextBytes) throw io.failure(notSupported(`${path}: reading more than 32 MiB`))
  if (path === '/dev/zero') return '\0'.repeat(bytes)
  return fromUtf8(Uint8Array.from({ length: bytes }, () => io.host.random.below(256)))
}
