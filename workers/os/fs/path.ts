// Lexical operations on paths. They do not follow symlinks.

/** `a/../b` from `/x` is `/x/b`. */
export function absolutePath(cwd: string, path: string): string {
  const parts: string[] = []
  for (const part of (path.startsWith('/') ? path : `${cwd}/${path}`).split('/')) {
    if (part === '..') parts.pop()
    else if (part !== '' && part !== '.') parts.push(part)
  }
  return `/${parts.join('/')}`
}

export function basename(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1)
}

export function dirname(path: string): string {
  const slash = path.lastIndexOf('/')
  return slash < 0 ? '.' : path.slice(0, slash) || '/'
}

/**
 * The same text, as the engine's one copy for property keys. A substring would keep its whole path in memory, and every pod
 * has files with the same names.
 */
export function internedName(name: string): string {
  const keys: Record<string, boolean> = Object.create(null)
  keys[name] = true
  return Object.keys(keys)[0] as string
}
