// The directories, devices and accounts that every machine and every container image with a userland starts from.
import { ErrnoError } from './errno.ts'
import { buildImage, type ImageFiles } from './image.ts'
import type { Inode } from './inode.ts'

/** A real device never ends; one read returns this much. */
const readBytes = 4096

function randomBytes({ pid }: { readonly pid: number }): string {
  let state = pid
  return Array.from({ length: readBytes }, () => {
    state = Math.imul(state, 1_664_525) + 1_013_904_223
    const byte = state >>> 24
    return String.fromCharCode(byte < 0x80 ? byte : 0xdc00 + byte)
  }).join('')
}

function failWhenFull(text: string): void {
  if (text !== '') throw new ErrnoError('ENOSPC', '/dev/full')
}

export const devices: Inode = buildImage({
  '/null': { device: {} },
  '/zero': { device: { read: () => '\0'.repeat(readBytes) } },
  '/full': { device: { write: failWhenFull } },
  '/random': { device: { read: randomBytes } },
  '/urandom': { device: { read: randomBytes } },
  '/fd': { mode: 0o1777 },
  '/shm': { mode: 0o1777 },
})

/** Image entries for empty directories, from paths separated by spaces. */
export function directories(paths: string): ImageFiles {
  return Object.fromEntries(paths.split(' ').map((path) => [path, {}]))
}

export const systemUsers = `root:x:0:0:root:/root:/bin/bash
daemon:x:1:1:daemon:/usr/sbin:/usr/sbin/nologin
www-data:x:33:33:www-data:/var/www:/usr/sbin/nologin
nobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin
`
export const systemGroups =
  'root:x:0:\ndaemon:x:1:\nadm:x:4:\nsudo:x:27:\nwww-data:x:33:\nusers:x:100:\nnogroup:x:65534:\n'

export const skeleton: Inode = buildImage({
  ...directories('/dev /home /mnt /opt /proc /run /srv /sys /usr/bin /usr/sbin /usr/lib /usr/share /usr/local/bin'),
  ...directories('/usr/local/sbin /var/cache /var/lib /var/log'),
  '/bin': { target: 'usr/bin' },
  '/sbin': { target: 'usr/sbin' },
  '/lib': { target: 'usr/lib' },
  '/var/run': { target: '../run' },
  '/root': { mode: 0o700 },
  '/tmp': { mode: 0o1777 },
  '/var/tmp': { mode: 0o1777 },
  '/etc/passwd': systemUsers,
  '/etc/group': systemGroups,
})
