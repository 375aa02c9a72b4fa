import { unzipSync, zipSync } from 'fflate'
import { joinPath, LessonError, type LessonFiles } from './lesson-files.ts'

/** For a zip or a directory, which may hold a whole course. */
export const courseLimits = { files: 20_000, totalBytes: 100_000_000 } as const

export function checkCourseSize(name: string, count: number, totalBytes: number): void {
  if (count > courseLimits.files) throw new LessonError(name, `it has more than ${courseLimits.files} files`)
  if (totalBytes > courseLimits.totalBytes)
    throw new LessonError(name, `its files exceed the limit of ${courseLimits.totalBytes / 1e6} MB`)
}

/** The same files give the same bytes. */
export function zipFiles(files: LessonFiles): Uint8Array<ArrayBuffer> {
  return new Uint8Array(zipSync(Object.fromEntries(files), { level: 9, mtime: '2026-01-01T00:00:00' }))
}

export function unzipFiles(name: string, bytes: Uint8Array): LessonFiles {
  let [count, totalBytes] = [0, 0]
  try {
    const entries = unzipSync(bytes, {
      filter: (entry) => {
        if (entry.name.endsWith('/') || /(^|\/)(__MACOSX|\.git)\//.test(entry.name)) return false
        totalBytes += entry.originalSize
        checkCourseSize(name, ++count, totalBytes)
        return true
      },
    })
    return new Map(
      Object.entries(entries).map(([path, content]) => {
        const inside = joinPath('', path.replaceAll('\\', '/'))
        if (inside === undefined) throw new LessonError(name, `${path} is outside of the archive`)
        return [inside, content]
      }),
    )
  } catch (error) {
    throw error instanceof LessonError
      ? error
      : new LessonError(name, `not a valid zip file: ${(error as Error).message}`)
  }
}
