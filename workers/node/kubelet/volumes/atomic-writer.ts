// Writes the files of a ConfigMap, Secret or projected volume so that all change at once. Like pkg/volume/util/atomic_writer.go:
//
//   ..2026_01_01_00_00_05.123456/key   the current version
//   ..data -> ..2026_01_01_00_00_05.123456
//   key -> ..data/key
import type { FileSystem } from '#workers/os/fs/file-system.ts'
import { dirname } from '#workers/os/fs/path.ts'

export type Payload = ReadonlyMap<string, { readonly text: string; readonly mode: number }>

/** With `fsGroup`, the directory's setgid bit passes the group on, and the group may read every file. */
export function writeAtomically(
  node: FileSystem,
  directory: string,
  payload: Payload,
  timestamp: string,
  fsGroup?: number,
): void {
  const fs = node.chroot(directory).with({ umask: 0 })
  const previous = fs.tryLstat('/..data')?.type === 'symlink' ? fs.readlink('/..data') : undefined
  if (previous !== undefined && isCurrent(fs, payload)) return
  let version = `..${timestamp.slice(0, -1).replace(/[-T:]/g, '_')}`
  while (fs.access(version)) version += '0'
  fs.mkdir(version, { mode: 0o755 })
  try {
    for (const [path, { text, mode }] of payload) {
      if (path.includes('/')) fs.mkdir(`${version}/${dirname(path)}`, { recursive: true, mode: 0o755 })
      fs.writeFile(`${version}/${path}`, text, { mode: fsGroup === undefined ? mode : mode | 0o440 })
    }
  } catch (error) {
    fs.removeAll(version)
    throw error
  }
  fs.symlink(version, previous === undefined ? '/..data' : '/..data_tmp')
  if (previous !== undefined) fs.rename('/..data_tmp', '/..data')
  for (const name of fs.readdir(version)) {
    const existing = fs.tryLstat(name)
    if (existing?.type === 'symlink') continue
    if (existing) fs.removeAll(name)
    fs.symlink(`..data/${name}`, name)
  }
  if (previous === undefined) return
  for (const name of fs.tryReaddir(previous)) if (!fs.access(name)) fs.removeAll(name)
  fs.removeAll(previous)
}

function isCurrent(fs: FileSystem, payload: Payload): boolean {
  const countFiles = (path: string): number =>
    fs.tryLstat(path)?.type === 'directory'
      ? fs.readdir(path).reduce((sum, name) => sum + countFiles(`${path}/${name}`), 0)
      : 1
  return (
    countFiles('/..data/') === payload.size &&
    [...payload].every(([path, { text }]) => fs.tryRead(`/..data/${path}`) === text)
  )
}
