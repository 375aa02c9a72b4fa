// Reads and extends the archive of released lessons on disk.
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { compareReleases } from '../../common/lesson/editions/compare-releases.ts'
import {
  editionsOf,
  type LessonArchive,
  lessonArchivePath,
  readEditions,
  readLessonArchive,
} from '../../common/lesson/editions/lesson-archive.ts'
import type { LessonFiles } from '../../common/lesson/lesson-files.ts'
import type { Lesson } from '../../workers/contract/lesson.ts'
import { packagePath } from '../package-path.ts'

export const archiveFile: string = packagePath(join('public', lessonArchivePath))
let released: LessonArchive | undefined

export function releasedLessons(): LessonArchive {
  released ??= readLessonArchive(readFileSync(archiveFile))
  return released
}

export function readWithEditions(key: string, files: LessonFiles, seed: number): Lesson {
  return readEditions(key, editionsOf(releasedLessons(), key, files), seed)
}

/** An archived release is never replaced, because stored work depends on it. */
export function addRelease(
  archive: LessonArchive,
  release: string,
  lessons: ReadonlyMap<string, LessonFiles>,
): LessonArchive {
  if (!/^\d+\.\d+\.\d+$/.test(release)) throw new Error(`${release} is not a release. Set the version first`)
  const latest = Object.keys(archive.releases).at(-1)
  if (latest !== undefined && compareReleases(release, latest) <= 0)
    throw new Error(
      `the archive already has ${latest}. If that is not released yet, restore the previous archive first`,
    )
  const [trees, contents] = [{ ...archive.trees }, { ...archive.contents }]
  const store = <T>(table: Record<string, T>, value: T): string => {
    const digest = createHash('sha256').update(JSON.stringify(value)).digest('base64url').slice(0, 10)
    table[digest] = value
    return digest
  }
  const added = [...lessons].map(([key, files]) => {
    const paths = [...files].map(([path, bytes]) => [path, store(contents, Buffer.from(bytes).toString('latin1'))])
    return [key, store(trees, Object.fromEntries(paths))]
  })
  return { releases: { ...archive.releases, [release]: Object.fromEntries(added) }, trees, contents }
}
