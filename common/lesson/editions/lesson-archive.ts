// The built-in lessons of every release. The zip holds one JSON file, so that similar files compress together.
import { strFromU8, strToU8, unzipSync } from 'fflate'
import type { Lesson } from '#workers/contract/lesson.ts'
import { currentRelease } from '../../recording/releases.ts'
import { zipFiles } from '../archive.ts'
import { LessonError, type LessonFiles } from '../lesson-files.ts'
import { readLesson } from '../read-lesson.ts'
import { editionId } from './edition-id.ts'

type Table<T> = Readonly<Record<string, T>>

export type LessonArchive = {
  /** By release, oldest first, and by lesson: the digest of its tree. */
  readonly releases: Table<Table<string>>
  /** By digest and path: the digest of the content. */
  readonly trees: Table<Table<string>>
  /** By digest. Each character is a byte. */
  readonly contents: Table<string>
}

/** A lesson's files in consecutive releases. */
export type EditionFiles = NonNullable<Lesson['edition']> & { readonly files: LessonFiles }

/** Relative to the site. No lesson's key gives this path. */
export const lessonArchivePath = 'lessons/course.released.zip'
const archiveEntry = 'lessons.json'

export function readLessonArchive(zip: Uint8Array): LessonArchive {
  try {
    return JSON.parse(strFromU8(unzipSync(zip)[archiveEntry] ?? new Uint8Array()))
  } catch {
    throw new LessonError(lessonArchivePath, 'the file is damaged')
  }
}

/** Newest first, starting with the one that has the `current` files. */
export function editionsOf(archive: LessonArchive, key: string, current: LessonFiles): EditionFiles[] {
  const editions = [{ id: editionId(current), releases: [currentRelease], files: current }]
  let laterTree: string | undefined
  for (const [release, { [key]: tree }] of Object.entries(archive.releases).reverse()) {
    if (typeof tree !== 'string') continue
    if (tree !== laterTree) {
      const paths = Object.entries(archive.trees[tree] ?? {})
      const files = new Map(paths.map(([path, digest]) => [path, strToU8(archive.contents[digest] ?? '', true)]))
      const id = editionId(files)
      if (id !== editions.at(-1)?.id) editions.push({ id, releases: [], files })
    }
    editions.at(-1)?.releases.push(release)
    laterTree = tree
  }
  return editions
}

/** The current edition, with the others in `earlierEditions`. */
export function readEditions(key: string, editions: readonly EditionFiles[], seed: number): Lesson {
  const [current, ...earlier] = editions.map(({ files, ...edition }) => ({ ...readLesson(key, files, seed), edition }))
  if (!current) throw new LessonError(key, 'this site has no such lesson')
  return earlier.length > 0 ? { ...current, earlierEditions: earlier } : current
}

/** Deflate looks back only 32 kB, so the versions of each file are written next to each other. */
export function packArchive({ releases, trees, contents }: LessonArchive): Uint8Array {
  const inOrder = <T>(table: Readonly<Record<string, T>>, uses: readonly (readonly [string, string])[]): object =>
    Object.fromEntries(uses.toSorted(([a], [b]) => Number(a > b) - Number(a < b)).map(([, id]) => [id, table[id]]))
  const lessons = Object.values(releases).flatMap((one) => Object.entries(one))
  const files = lessons.flatMap(([key, tree]) =>
    Object.entries(trees[tree] ?? {}).map(([path, digest]) => [`${key}/${path}`, digest] as const),
  )
  const json = JSON.stringify({ releases, trees: inOrder(trees, lessons), contents: inOrder(contents, files) })
  return zipFiles(new Map([[archiveEntry, strToU8(json)]]))
}

/** The zip of an archive that has only these lessons. */
export function trimArchive(zip: Uint8Array, keys: readonly string[]): Uint8Array {
  const archive = readLessonArchive(zip)
  const releases = Object.entries(archive.releases).map(([release, lessons]) => [
    release,
    Object.fromEntries(Object.entries(lessons).filter(([key]) => keys.includes(key))),
  ])
  return packArchive({ ...archive, releases: Object.fromEntries(releases) })
}
