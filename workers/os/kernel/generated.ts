// Building blocks of /proc and /sys.
import { type Caller, type Driver, Inode } from '../fs/inode.ts'

export type Entries = Record<string, () => Inode>

export function file(read: (caller: Caller) => string, write?: (text: string) => void): () => Inode {
  // Opening a file for writing truncates it, which is no write to the kernel.
  const driver: Driver = write ? { read, write: (text) => text !== '' && write(text) } : { read }
  return () => new Inode('file', write ? 0o644 : 0o444, driver)
}

export function directory(children: (caller: Caller) => Entries): () => Inode {
  return () => new Inode('directory', 0o555, { children })
}

export function link(target: string, jump?: Driver['jump']): () => Inode {
  return () => Object.assign(new Inode('symlink', 0o777, jump && { jump }), { data: target })
}

/** Nests entries whose names contain slashes. */
export function tree(entries: Entries): Entries {
  const top: Entries = {}
  const below: Record<string, Entries> = {}
  for (const [path, entry] of Object.entries(entries)) {
    const [name = '', ...rest] = path.split('/')
    if (rest.length > 0) (below[name] ??= {})[rest.join('/')] = entry
    top[name] = rest.length > 0 ? directory(() => tree(below[name] ?? {})) : entry
  }
  return top
}
