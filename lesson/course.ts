// Finds the lessons in a tree of files. A structure.json gives a directory its title and its order.
import type { Localized } from '../workers/contract/lesson.ts'
import { JsonField } from './json-field.ts'
import { baseName, decodeText, directoryOf, joinPath, type LessonFiles, parseJson } from './lesson-files.ts'

/** Lessons under one heading. Paths are relative to the tree's root, which is ''. */
export type Section = {
  readonly title: Localized
  readonly description: Localized
  readonly lessons: readonly string[]
}

/** `structures` holds at least every structure.json among `paths`. */
export function findSections(paths: readonly string[], structures: LessonFiles): Section[] {
  const lessons = paths.filter((path) => baseName(path) === 'index.json').map(directoryOf)
  const remaining = new Set(lessons.filter((path) => !lessons.some((other) => isInAssets(path, other))))
  const visited = new Set<string>()
  const visit = (directory: string, fallback: Localized): Section[] => {
    if (visited.has(directory)) return []
    visited.add(directory)
    const prefix = directory === '' ? '' : `${directory}/`
    const file = `${prefix}structure.json`
    const bytes = structures.get(file)
    const structure = new JsonField(file, bytes && parseJson(file, decodeText(file, bytes)))
    const listed = structure
      .get('items')
      .items()
      .map((item) => ({ path: joinPath(directory, item.get('path').string()), title: localized(item, 'title') }))
    const others = [...remaining]
      .filter((path) => path.startsWith(prefix))
      .map((path) => prefix + path.slice(prefix.length).split('/')[0])
      .sort()
      .map((path) => ({ path, title: undefined }))
    const own: string[] = []
    const nested = [...listed, ...others].flatMap(({ path, title }) => {
      if (path === undefined) return []
      if (remaining.delete(path)) own.push(path)
      return visit(path, title ?? { en: baseName(path) })
    })
    const title = localized(structure, 'title') ?? fallback
    const description = localized(structure, 'description') ?? { en: '' }
    return [...(own.length > 0 ? [{ title, description, lessons: own }] : []), ...nested]
  }
  return visit('', { en: '' })
}

function isInAssets(path: string, lesson: string): boolean {
  return `${path}/`.startsWith(lesson === '' ? 'assets/' : `${lesson}/assets/`)
}

function localized(field: JsonField, key: string): Localized | undefined {
  const ko = field.get('wheelhouse').get(key).get('ko')
  return field.get(key).optional((en) => ({ en: en.string(), ...(ko.isPresent && { ko: ko.string() }) }))
}
