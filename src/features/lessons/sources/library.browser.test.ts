import { createStore, keys } from 'idb-keyval'
import { afterEach, expect, it, vi } from 'vitest'
import { usePageProblems } from '#src/state/storage/page-problems.ts'
import { addImport, loadFiles, removeImport, useLibrary } from './library.ts'
import { treeOf } from './tree.ts'

const course = (title: string, ...directories: string[]) =>
  treeOf(
    'course',
    new Map(directories.map((one) => [`${one}/index.json`, new TextEncoder().encode(JSON.stringify({ title }))])),
  )
const indexOf = async (key: string) => new TextDecoder().decode((await loadFiles(key)).get('index.json'))
const storedKeys = () => keys(createStore('wheelhouse-lessons', 'files'))

afterEach(async () => {
  vi.restoreAllMocks()
  usePageProblems.setState({ warning: '' })
  await removeImport('course')
})

it('an import replaces the one of the same name', async () => {
  await addImport(course('old', 'a', 'b'))
  await addImport(course('new', 'a'))
  expect(await storedKeys()).toEqual(['import:course/a'])
  expect(await indexOf('import:course/a')).toBe('{"title":"new"}')
  expect(useLibrary.getState().imports).toHaveLength(1)
})

it('full storage keeps the previous import, and the new one opens with a warning', async () => {
  await addImport(course('old', 'a', 'b'))
  const list = localStorage.getItem('wheelhouse.lesson-imports')
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError')
  })
  await addImport(course('new', 'a'))
  expect(await indexOf('import:course/a')).toBe('{"title":"new"}')
  expect(useLibrary.getState().imports).toMatchObject([{ name: 'course', isUnsaved: true }])
  expect(usePageProblems.getState().warning).toContain('course: Browser storage is full')
  expect(localStorage.getItem('wheelhouse.lesson-imports')).toBe(list)

  await removeImport('course')
  expect(await indexOf('import:course/a')).toBe('{"title":"old"}')
  expect(await indexOf('import:course/b')).toBe('{"title":"old"}')
})
