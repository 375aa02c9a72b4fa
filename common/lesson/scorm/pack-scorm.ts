// Zips the site and an assignment as a SCORM 1.2 package, for the page and the CLI.
import { strFromU8, strToU8 } from 'fflate'
import { archivePath, type CatalogSection, catalogPath } from '../catalog.ts'
import { lessonArchivePath, trimArchive } from '../editions/lesson-archive.ts'
import { forEachLimited } from '../file-list.ts'
import {
  type Assignment,
  assignmentQuery,
  examOfItem,
  isAddress,
  isPackedItem,
  partsOf,
} from '../homework/assignment.ts'
import { parseIncidentKey } from '../incidents/incident-key.ts'
import { LessonError, parseJson } from '../lesson-files.ts'
import { parsePuzzleKey } from '../puzzles/puzzle-key.ts'
import { shortDigest } from './marks.ts'
import { launchPage, launchPath, manifest, withRuntime } from './package-pages.ts'

/** The build lists the files of an export here, because a page cannot list its site. */
export const fileListPath = 'files.json'

type Options = {
  readonly assignment: Assignment
  /** The packed lessons, as in the assignment's link. */
  readonly fragment: string
  /** Reads a file of the site. */
  readonly read: (path: string) => Promise<Uint8Array>
  readonly onProgress: (done: number, total: number) => void
  readonly signal?: AbortSignal
}

export async function packScorm(options: Options): Promise<Uint8Array<ArrayBuffer>> {
  const { assignment, fragment, read, onProgress, signal } = options
  const readJson = async <T>(path: string): Promise<T> => parseJson(path, strFromU8(await read(path))) as T
  const cards = (await readJson<CatalogSection[]>(catalogPath)).flatMap(({ lessons }) => lessons)
  const keys = cards.map(({ key }) => key)
  checkItems(assignment, keys)
  const archives = keys.filter((key) => !parsePuzzleKey(key)).map(archivePath)
  // The catalog also has the lessons of `export --course`, which were added after the build.
  const paths = [...new Set([...(await readJson<string[]>(fileListPath)), ...archives])]
  // Not fflate, whose streaming writer gives an entry different flags in its two headers. Strict readers reject that.
  const { ZipWriter, Uint8ArrayReader, Uint8ArrayWriter } = await import('@zip.js/zip.js/lib/zip-core-custom.js')
  const zip = new ZipWriter(new Uint8ArrayWriter(), { useWebWorkers: false, dataDescriptor: false, zip64: false })
  const add = (path: string, content: Uint8Array): Promise<unknown> =>
    zip.add(path, new Uint8ArrayReader(content), /\.(zip|woff2|webp|png)$/.test(path) ? { level: 0 } : {})
  const query = assignmentQuery(assignment)
  const id = shortDigest(query)
  const title = assignment.title || 'Wheelhouse'
  await add('imsmanifest.xml', strToU8(manifest(id, title, [launchPath, ...paths])))
  await add(launchPath, strToU8(launchPage(title, { id, query, fragment })))
  const adapt = (path: string, content: Uint8Array): Uint8Array => {
    if (path === 'index.html') return strToU8(withRuntime(strFromU8(content)))
    if (path !== lessonArchivePath) return content
    // A package opens only its assignment, and platforms limit its size.
    const assigned = partsOf(assignment, cards).map(({ source }) => source)
    return trimArchive(content, assigned)
  }
  let done = 0
  await forEachLimited(paths, async (path) => {
    await add(path, adapt(path, await read(path)))
    signal?.throwIfAborted()
    onProgress(++done, paths.length)
  })
  return new Uint8Array(await zip.close())
}

function checkItems({ items, seed }: Assignment, keys: readonly string[]): void {
  for (const item of items) {
    if (isAddress(item))
      throw new LessonError(item, 'a package cannot depend on a URL. Save it from the page, which includes the lesson')
    if (!keys.includes(item) && !isPackedItem(item) && !parseIncidentKey(item) && !examOfItem(item, seed))
      throw new LessonError(item, 'this site has no such lesson')
  }
}
