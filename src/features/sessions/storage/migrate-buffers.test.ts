import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { topologyOf } from '#common/recording/topologies.ts'
import { listSessions, loadSession } from './load-session.ts'
import { migrateBuffers } from './migrate-buffers.ts'
import { saveSession } from './session-store.ts'
import { fakeStorage } from './testing/fake-storage.ts'

const migrate = () =>
  migrateBuffers('Recovered', { version: 2, seed: 1, topology: topologyOf(1), inputs: [], untilMs: 0 })

async function restore(release: string, name = 'browser-storage') {
  const saved = JSON.parse(readFileSync(`e2e/released/${release}/saved/${name}.json`, 'utf8'))
  const items: Record<string, string> = saved.localStorage ?? saved
  await fakeStorage(items)
  const { heads, runs } = [saved.indexedDB ?? []].flat().find((one) => one.name === 'wheelhouse')?.stores ?? {}
  for (const { value: head } of heads?.entries ?? [])
    await saveSession({ head, ...runs.entries.find(({ key }: { key: string }) => key === head.id).value }, () => true)
  return items
}

async function buffersOf(id: string) {
  const { files = [], closed = [] } = (await loadSession(id))?.files ?? {}
  return [...files, ...closed]
}

it.each([
  ['de8cba8', 'browser-storage'],
  ['ff975c8', 'editor-drafts'],
  ['218ec32', 'browser-storage'],
  ['1.0.0', 'browser-storage'],
  ['1.0.0', 'lesson-storage'],
  ['cfe5aba', 'browser-storage'],
  ['cfe5aba', 'skipped-steps-storage'],
])('every buffer of %s/%s is in a cluster', async (release, name) => {
  const items = await restore(release, name)
  const stored = Object.entries(items).flatMap(([key, value]) =>
    key.startsWith('wheelhouse.file.') ? JSON.parse(value) : [],
  )
  const texts = stored.filter(({ kept }) => kept).map(({ text }) => text)
  await migrate()
  const found = (await Promise.all((await listSessions()).map(({ id }) => buffersOf(id)))).flat()
  expect(texts).not.toEqual([])
  expect(found.map(({ text }) => text)).toEqual(expect.arrayContaining(texts))
  expect(Object.keys(items).filter((key) => /^wheelhouse\.(file|tabs)/.test(key))).toEqual([])
})

it('writes an edit only to the cluster in which it was made', async () => {
  const [id, key] = ['mye9migf-j8h7eykg', 'wheelhouse.file.mye9ooq8-oeqekf']
  const unsaved = async () =>
    (await loadSession(id))?.files?.files.filter(({ phase }) => !phase).map(({ name }) => name)
  await restore('cfe5aba')
  expect(await migrate()).toBeUndefined()
  expect(await unsaved()).toEqual(['web/big.yaml'])

  const items = await restore('cfe5aba')
  items[key] = items[key]?.replace(id, 'another') ?? ''
  const before = { ...items }
  expect(await migrate()).toMatchObject({ name: 'Recovered' })
  expect(await unsaved()).toEqual([])
  // A tab of 1.0 stores its buffers again.
  Object.assign(items, before)
  await migrate()
  expect((await listSessions()).map(({ name }) => name)).toEqual(['', 'Recovered'])
})
