// Reads the files of a zipped lesson or course.
import { strFromU8 } from 'fflate'
import { readZip, ZipError } from '../../workers/lib/read-zip.ts'
import { checkCourseSize } from './archive.ts'
import { joinPath, LessonError, type LessonFiles } from './lesson-files.ts'
import { resolveLinks } from './symbolic-links.ts'

const ignored = /(^|\/)(__MACOSX|\.git)\//

/** macOS stores Hangul decomposed, while index.json names it composed. */
const normalized = (path: string): string => path.replaceAll('\\', '/').normalize()

/** `executables` receives the paths that have the executable bit. */
export async function unzipFiles(name: string, bytes: Uint8Array, executables?: Set<string>): Promise<LessonFiles> {
  let [count, totalBytes] = [0, 0]
  const entries = await readZip(bytes, (entry, size) => {
    if (normalized(entry).endsWith('/') || ignored.test(normalized(entry))) return false
    checkCourseSize(name, ++count, (totalBytes += size))
    return true
  }).catch((error: unknown) => {
    throw error instanceof ZipError ? new LessonError(name, error.message) : error
  })
  const files = new Map<string, Uint8Array>()
  const links = new Map<string, string>()
  for (const entry of entries) {
    const path = joinPath('', normalized(entry.name))
    if (path === undefined) throw new LessonError(name, `${normalized(entry.name)} is outside of the archive`)
    if (entry.isLink) links.set(path, strFromU8(entry.content).normalize())
    else files.set(path, entry.content)
    if (!entry.isLink && entry.mode & 0o100) executables?.add(path)
  }
  const resolved = [...resolveLinks(name, [...files.keys()], links)]
  return new Map(resolved.map(([path, target]) => [path, files.get(target) ?? new Uint8Array()]))
}
