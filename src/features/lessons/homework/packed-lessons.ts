// Lessons that travel in an assignment's link. Teacher and students each keep a copy whose name includes its digest, so a
// later version of the lesson never replaces the one that was assigned.
import { readCard } from '#common/lesson/catalog.ts'
import { type Assignment, isPackedItem, packedItemPrefix } from '#common/lesson/homework/assignment.ts'
import { packedItem } from '#common/lesson/homework/packed-item.ts'
import { LessonError, type LessonFiles } from '#common/lesson/lesson-files.ts'
import { readLesson } from '#common/lesson/read-lesson.ts'
import { withoutNotes } from '#common/lesson/without-notes.ts'
import { maxLinkLength, packedPrefix, packFiles, unpackLink } from '../sources/lesson-link.ts'
import { addImport, importAddress, isKeptCopy, keysOf, loadFiles, useLibrary } from '../sources/library.ts'
import { treeOf } from '../sources/tree.ts'

export type PackedLesson = { readonly item: string; readonly payload: string }

const separator = '.'

/** Also keeps the teacher's copy, unless the lesson is too long to be assigned. */
export async function packLesson(key: string, maxLength: number = maxLinkLength): Promise<PackedLesson> {
  const original = await loadFiles(key)
  // Nothing is assigned that could not be opened.
  readLesson(key, original, 1)
  const files = withoutNotes(original)
  const payload = packFiles(files)
  if (payload.length <= maxLength) await keepCopy(files)
  return { item: packedItem(files), payload }
}

export function fragmentOf(lessons: readonly PackedLesson[]): string {
  const payloads = new Map(lessons.map(({ item, payload }) => [item, payload]))
  return payloads.size === 0 ? '' : packedPrefix + [...payloads.values()].join(separator)
}

/** Stores the link's lessons and starts none. If one is missing or altered, it throws and stores nothing. */
export async function importPackedLessons({ items }: Assignment, hash: string): Promise<void> {
  const payloads = hash.startsWith(packedPrefix) ? hash.slice(packedPrefix.length).split(separator) : []
  const wanted = items.filter(isPackedItem)
  const lessons = new Map<string, LessonFiles>()
  for (const payload of payloads.slice(0, wanted.length)) {
    const files = await unpackLink(packedPrefix + payload)
    lessons.set(packedItem(files), files)
  }
  if (!wanted.every((item) => lessons.has(item)))
    throw new LessonError('assignment link', 'a lesson after the "#" is missing or altered. The link may be incomplete')
  for (const files of lessons.values()) await keepCopy(files)
}

/** The imports that have exactly the item's content, the assignment's own copy first. */
export async function keysOfPackedItem(item: string): Promise<string[]> {
  const keys: string[] = []
  for (const key of useLibrary.getState().imports.flatMap(keysOf)) {
    // Reading an import from the web could download its files.
    if (await importAddress(key)) continue
    const own = await loadFiles(key)
      .then(packedItem)
      .catch(() => undefined)
    if (own === item) keys.push(key)
  }
  return keys.sort((a, b) => Number(b.includes(suffixOf(item))) - Number(a.includes(suffixOf(item))))
}

async function keepCopy(files: LessonFiles): Promise<void> {
  const { title } = readCard('', 'link', files.get('index.json') ?? new Uint8Array())
  await addImport(treeOf(`${title.en} ${suffixOf(packedItem(files))}`, files))
}

/** Whether the lesson with this key is a kept copy whose original is still stored, unchanged. */
export async function isDuplicateCopy(key: string): Promise<boolean> {
  const files = isKeptCopy(key) && (await loadFiles(key).catch(() => undefined))
  return files ? !(await keysOfPackedItem(packedItem(files))).every(isKeptCopy) : false
}

function suffixOf(item: string): string {
  return `(${item.slice(packedItemPrefix.length).slice(0, 12)})`
}
