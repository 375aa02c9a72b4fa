// Loads the edition of a lesson that stored work belongs to. The archive is downloaded only if that may be an earlier one.
import { compareReleases } from '#common/lesson/editions/compare-releases.ts'
import {
  editionsOf,
  type LessonArchive,
  lessonArchivePath,
  readEditions,
  readLessonArchive,
} from '#common/lesson/editions/lesson-archive.ts'
import { pickEdition, type StoredWork } from '#common/lesson/editions/pick-edition.ts'
import { firstRelease, fitsLesson } from '#common/lesson/editions/recorded-scripts.ts'
import { readLesson } from '#common/lesson/read-lesson.ts'
import { downloadFromSite, historyOf, type LoadedLesson, loadFiles } from './library.ts'

let archive: Promise<LessonArchive> | undefined

export async function loadEdition(key: string, seed: number, work: StoredWork): Promise<LoadedLesson> {
  const files = await loadFiles(key, seed)
  const current = { files, lesson: readLesson(key, files, seed) }
  const history = await historyOf(key)
  if (!history) return current
  const { run, edition, assignedRelease, revision = current.lesson.revision } = work
  const release = assignedRelease ?? (run ? firstRelease(run) : work.latestRelease)
  const isEarlier = release !== undefined && compareReleases(release, history.changedAfter) <= 0
  const fits =
    edition === undefined && revision === current.lesson.revision && (!run || fitsLesson(run, current.lesson))
  if (fits && !isEarlier) return current
  archive ??= downloadFromSite(lessonArchivePath).then(readLessonArchive)
  const released = await archive.catch((error: unknown) => {
    archive = undefined
    throw error
  })
  const editions = editionsOf(released, key, files)
  const lesson = pickEdition(readEditions(key, editions, seed), work)
  return { lesson, files: editions.find(({ id }) => id === lesson.edition?.id)?.files ?? files }
}
