// The folder of a kustomization, which reads files in and below itself only, unless it is told not to mind.
import type { Host } from '#workers/simulation/host.ts'
import { fail } from '../errors.ts'

export type Folder = {
  readonly path: string
  /** The text of a file, or what kustomize says when there is none for it. */
  read(file: string): string
}

export function folderAt(host: Host, path: string, isOpen: boolean): Folder {
  return {
    path,
    read(file) {
      const full = normalized(path, file)
      const text = host.disk.readText(full)
      if (text === undefined) return fail(`evalsymlink failure on '${full}' : lstat ${full}: no such file or directory`)
      if (!isOpen && !full.startsWith(`${path}/`)) fail(`security; file '${full}' is not in or below '${path}'`)
      return text
    },
  }
}

export function normalized(folder: string, path: string): string {
  const parts: string[] = []
  for (const part of (path.startsWith('/') ? path : `${folder}/${path}`).split('/')) {
    if (part === '..') parts.pop()
    else if (part !== '' && part !== '.') parts.push(part)
  }
  return `/${parts.join('/')}`
}
