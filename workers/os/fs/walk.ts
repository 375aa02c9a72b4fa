// Path resolution, as in path_resolution(7). Errors are returned, not thrown: a missing file is common and must be cheap.
import type { ErrnoCode } from './errno.ts'
import type { Caller, Inode, Location, Mount } from './inode.ts'

/** Every component exists except `name`. */
export type Missing = { readonly inode?: undefined; readonly parent: Location; readonly name: string }

export type WalkOptions = {
  /** Do not follow a symlink in the last component. */
  readonly noFollow?: boolean
  /** Creates a missing intermediate directory. */
  readonly createParent?: (missing: Missing) => Inode
}

const maxSymlinks = 40
const maxNameLength = 255
const maxPathLength = 4096

export function walk(
  root: Location,
  caller: Caller,
  path: string,
  options?: WalkOptions,
): Location | Missing | ErrnoCode {
  if (path.length > maxPathLength) return 'ENAMETOOLONG'
  let at = root
  let rest = path
  let symlinks = 0
  for (let start = 0; start <= rest.length; ) {
    const slash = rest.indexOf('/', start)
    const end = slash < 0 ? rest.length : slash
    const name = rest.slice(start, end)
    start = end + 1
    if (at.inode.type !== 'directory') return 'ENOTDIR'
    if (name === '') continue
    if (!at.inode.permits(caller.credentials, 1)) return 'EACCES'
    if (name === '..') at = at.parent ?? at
    if (name === '.' || name === '..') continue
    let inode = childOf(at.inode, name, caller)
    if (!inode) {
      if (name.length > maxNameLength) return 'ENAMETOOLONG'
      if (slash < 0 || /^\/*$/.test(rest.slice(start))) return { parent: at, name }
      inode = options?.createParent?.({ parent: at, name })
      if (!inode) return 'ENOENT'
    }
    if (inode.type !== 'symlink' || (slash < 0 && options?.noFollow)) at = enter(at, name, inode)
    else if (++symlinks > maxSymlinks) return 'ELOOP'
    else if (inode.driver?.jump) {
      const target = inode.driver.jump(caller)
      if (typeof target === 'string') return target
      at = { ...target, name, parent: at }
    } else {
      rest = inode.text + rest.slice(end)
      start = 0
      if (rest.startsWith('/')) at = root
    }
  }
  return at
}

function childOf(directory: Inode, name: string, caller: Caller): Inode | undefined {
  const generated = directory.driver?.children?.(caller)
  return generated && Object.hasOwn(generated, name) ? generated[name]?.() : directory.child(name)
}

/** Steps to a child, or to the topmost mount that covers it. */
function enter(parent: Location, name: string, child: Inode): Location {
  let { mount } = parent
  let inode = child
  for (let over = mountOn(mount, inode); over; over = over.submounts?.get(inode)) {
    mount = over
    inode = over.root
  }
  return { inode, mount, name, parent }
}

function mountOn(mount: Mount, inode: Inode): Mount | undefined {
  const found = mount.submounts?.get(inode) ?? (mount.origin && mountOn(mount.origin, inode))
  return found === mount ? undefined : found
}

export function pathOf({ parent, name }: Location | Missing): string {
  return parent ? `${parent.parent ? pathOf(parent) : ''}/${name}` : '/'
}
