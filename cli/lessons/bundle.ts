// Packs lessons for a static site: one catalog, and one zip for each lesson.

import { zipFiles } from '../../common/lesson/archive.ts'
import {
  archivePath,
  type CatalogSection,
  catalogPath,
  type LessonHistory,
  mainPath,
  readCard,
} from '../../common/lesson/catalog.ts'
import type { LessonFiles } from '../../common/lesson/lesson-files.ts'
import { readLesson } from '../../common/lesson/read-lesson.ts'
import { planRecalls } from '../../common/lesson/recall.ts'
import type { Lesson } from '../../workers/contract/lesson.ts'
import { lessonsIn, readLessonDirectory, sectionsIn } from './lesson-directory.ts'

/** Content by path in the site. The catalog ends with `existing`. Throws if a lesson is malformed or its ID is taken. */
export function bundleLessons(
  root: string,
  existing: readonly CatalogSection[] = [],
  historyOf?: (key: string, files: LessonFiles) => LessonHistory | undefined,
): Map<string, Uint8Array> {
  const sections = sectionsIn(root)
  const directories = lessonsIn(root, sections)
  const taken = new Set(existing.flatMap((section) => section.lessons.map(({ key }) => key)))
  const bundle = new Map<string, Uint8Array>()
  const lessons = new Map<string, Lesson>()
  const cards = directories.map(({ id, directory }) => {
    try {
      if (taken.has(id)) throw new Error(`the site already has a lesson named ${id}. Rename this directory`)
      const files = readLessonDirectory(directory)
      lessons.set(id, readLesson(id, files, 1))
      bundle.set(archivePath(id), zipFiles(files))
      return { ...readCard(id, id, files.get('index.json') ?? new Uint8Array()), history: historyOf?.(id, files) }
    } catch (error) {
      throw new Error(`${directory}: ${(error as Error).message}`)
    }
  })
  const catalog = sections.map((section) => ({ ...section, lessons: cards.splice(0, section.lessons.length) }))
  for (const { task } of catalog)
    if (task !== undefined && !lessons.has(task) && !taken.has(task))
      throw new Error(`${root}: the task ${task} in structure.json is not a lesson of the site`)
  // An author's course is added to the built-in one, and is shown as written.
  const course = existing.length > 0 ? [] : mainPath(catalog).flatMap((section) => section.lessons)
  const recalls = planRecalls(course.flatMap(({ key }) => lessons.get(key) ?? []))
  const planned = catalog.map((section) => ({
    ...section,
    lessons: section.lessons.map((card) => ({ ...card, recalls: recalls.get(card.key) })),
  }))
  return bundle.set(catalogPath, Buffer.from(JSON.stringify([...planned, ...existing])))
}
