// The lessons that can be opened: those of the site, and imports, which are kept in IndexedDB.
import { createStore, delMany, get, setMany, type UseStore } from 'idb-keyval'
import { create } from 'zustand'
import { courseLimits, unzipFiles } from '../../../../lesson/archive.ts'
import { archivePath, type CatalogSection, catalogPath, readCard } from '../../../../lesson/catalog.ts'
import { findSections } from '../../../../lesson/course.ts'
import {
  baseName,
  checkSize,
  LessonError,
  type LessonFiles,
  lessonLimits,
  parseJson,
} from '../../../../lesson/lesson-files.ts'
import { readLocal, writeLocal } from '../../../state/local-json.ts'
import { download, forEachLimited, urlOf } from './download.ts'
import type { Tree } from './tree.ts'

export type Import = { readonly name: string; readonly sections: readonly CatalogSection[] }
/** `missing` are the paths that are still to be downloaded from `base`. `url` opens the lesson in another browser. */
type StoredLesson = {
  readonly files: LessonFiles
  readonly missing: readonly string[]
  readonly base: string
  readonly url: string | undefined
}

const importsKey = 'wheelhouse.lesson-imports'
const importPrefix = 'import:'
/** Also the only copy where there is no IndexedDB. */
const loaded = new Map<string, StoredLesson>()
let store: UseStore | undefined

export const useLibrary = create<{
  readonly site: readonly CatalogSection[] | undefined
  readonly imports: readonly Import[]
}>(() => ({ site: undefined, imports: storedImports() }))

export function isImported(key: string): boolean {
  return key.startsWith(importPrefix)
}

export async function loadSiteCatalog(): Promise<readonly CatalogSection[]> {
  const known = useLibrary.getState().site
  if (known) return known
  const text = new TextDecoder().decode(await download(catalogPath, courseLimits.totalBytes))
  const site = parseJson(catalogPath, text) as readonly CatalogSection[]
  useLibrary.setState({ site })
  return site
}

export async function loadFiles(key: string): Promise<LessonFiles> {
  let lesson = loaded.get(key) ?? (await (isImported(key) ? readImported(key) : readFromSite(key)))
  if (lesson.missing.length > 0) {
    lesson = { ...lesson, files: await withMissingFiles(lesson), missing: [] }
    await persist((db) => setMany([[key, lesson]], db))
  }
  loaded.set(key, lesson)
  let totalBytes = 0
  for (const [path, { length }] of lesson.files) checkSize(lesson.files.size, (totalBytes += length), path)
  return lesson.files
}

/** Where a loaded import can be downloaded. */
export function sourceUrl(key: string): string | undefined {
  return loaded.get(key)?.url
}

export async function addImport({ name, paths, files, base = '', url }: Tree): Promise<Import> {
  const found = findSections(paths, files)
  if (found.length === 0) throw new LessonError(name, 'it has no index.json, so it is not a lesson or a course')
  const lessons = new Map<string, StoredLesson>()
  const sections = found.map((section) => ({
    ...section,
    lessons: section.lessons.map((directory) => {
      const prefix = directory === '' ? '' : `${directory}/`
      const own = paths.filter((path) => path.startsWith(prefix)).map((path) => path.slice(prefix.length))
      const present = own.flatMap((path) => {
        const bytes = files.get(prefix + path)
        return bytes ? [[path, bytes] as const] : []
      })
      const key = `${importPrefix}${name}/${directory}`
      const missing = own.filter((path) => !files.has(prefix + path))
      lessons.set(key, {
        files: new Map(present),
        missing,
        base: urlOf(base, prefix),
        url: url && lessonUrl(url, directory),
      })
      return readCard(key, baseName(directory) || name, files.get(`${prefix}index.json`) ?? new Uint8Array())
    }),
  }))
  await removeImport(name)
  for (const [key, lesson] of lessons) loaded.set(key, lesson)
  await persist((db) => setMany([...lessons], db))
  setImports([{ name, sections }, ...storedImports()])
  return { name, sections }
}

export async function removeImport(name: string): Promise<void> {
  const imports = storedImports()
  const keys = imports.filter((one) => one.name === name).flatMap(keysOf)
  for (const key of keys) loaded.delete(key)
  setImports(imports.filter((one) => one.name !== name))
  await persist((db) => delMany(keys, db))
}

export function keysOf({ sections }: Import): string[] {
  return sections.flatMap(({ lessons }) => lessons.map(({ key }) => key))
}

function lessonUrl(url: string, directory: string): string {
  const { origin, pathname } = new URL(url)
  if (directory === '' || pathname.endsWith('.zip')) return url
  const root = origin + pathname.replace(/\/((index|structure)\.json)?$/, '')
  const isRepository = /^https:\/\/github\.com\/[^/]+\/[^/]+$/.test(root)
  return urlOf(isRepository ? `${root.replace(/\.git$/, '')}/tree/HEAD/` : `${root}/`, directory)
}

async function readFromSite(key: string): Promise<StoredLesson> {
  const path = archivePath(key)
  return {
    files: unzipFiles(path, await download(path, courseLimits.totalBytes)),
    missing: [],
    base: '',
    url: undefined,
  }
}

async function readImported(key: string): Promise<StoredLesson> {
  const lesson = await persist((db) => get<StoredLesson>(key, db))
  if (!lesson) throw new LessonError(key.slice(importPrefix.length), 'this import is no longer stored. Open it again')
  return lesson
}

async function withMissingFiles({ files, missing, base }: StoredLesson): Promise<LessonFiles> {
  const all = new Map(files)
  let totalBytes = 0
  checkSize(files.size + missing.length, 0, base)
  await forEachLimited(missing, async (path) => {
    const bytes = await download(urlOf(base, path), lessonLimits.totalBytes)
    checkSize(0, (totalBytes += bytes.length), path)
    all.set(path, bytes)
  })
  return all
}

/** Without storage, imports last until the page is closed. */
async function persist<T>(use: (db: UseStore) => Promise<T>): Promise<T | undefined> {
  try {
    store ??= createStore('wheelhouse-lessons', 'files')
    return await use(store)
  } catch {
    return undefined
  }
}

function storedImports(): readonly Import[] {
  const stored = readLocal(importsKey)
  return Array.isArray(stored) ? (stored as Import[]).filter((one) => Array.isArray(one?.sections)) : []
}

function setImports(imports: readonly Import[]): void {
  writeLocal(importsKey, imports)
  useLibrary.setState({ imports })
}
