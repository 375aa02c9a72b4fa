// Imports from the user's disk.
import { checkCourseSize, unzipFiles } from '../../../../lesson/archive.ts'
import { type ImportControl, type Tree, treeOf } from './tree.ts'

type Listing = readonly (readonly [path: string, file: File])[]

const ignored = /(^|\/)(\.git|node_modules)(\/|$)/

export async function zipTree(file: File): Promise<Tree> {
  checkCourseSize(file.name, 1, file.size)
  return treeOf(file.name, unzipFiles(file.name, new Uint8Array(await file.arrayBuffer())))
}

export async function directoryTree(name: string, listing: Listing, control: ImportControl): Promise<Tree> {
  const wanted = listing.filter(([path]) => !ignored.test(path))
  checkCourseSize(
    name,
    wanted.length,
    wanted.reduce((sum, [, { size }]) => sum + size, 0),
  )
  const files = new Map<string, Uint8Array>()
  for (const [path, file] of wanted) {
    control.signal.throwIfAborted()
    files.set(path, new Uint8Array(await file.arrayBuffer()))
    control.onFile()
  }
  return treeOf(name, files)
}

/** The files of a dropped directory, with paths relative to it. */
export async function listDirectory(root: FileSystemDirectoryEntry): Promise<Listing> {
  const listing: [string, File][] = []
  const visit = async (directory: FileSystemDirectoryEntry, prefix: string): Promise<void> => {
    const reader = directory.createReader()
    const next = () => new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject))
    for (let entries = await next(); entries.length > 0; entries = await next())
      for (const entry of entries.filter(({ name }) => !ignored.test(name))) {
        const path = prefix + entry.name
        if (entry.isDirectory) await visit(entry as FileSystemDirectoryEntry, `${path}/`)
        else
          listing.push([
            path,
            await new Promise((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject)),
          ])
        checkCourseSize(root.name, listing.length, 0)
      }
  }
  await visit(root, '')
  return listing
}
