// Opens a release's file in a page flow as its user would, and checks what the page then has.
import { readFileSync } from 'node:fs'
import { expect } from 'vitest'
import { newProfile, newTab } from '../page/browser-globals.ts'
import { lessonPlayer } from '../page/open-lesson.ts'
import { eventually, openPage, openTab, type Page } from '../page/open-page.ts'
import { writeStorage } from './write-storage.ts'

export type Source = {
  /** `RELEASE/NAME` in the release's `saved` directory: a link, a dump of browser storage, or a file to drop on the page. */
  readonly file: string
  /** For a dump: the address to visit, or the file with that link. */
  readonly at?: string
  /** For a dump: the session that the tab had open. */
  readonly session?: string
}

export type Contents = {
  /** The number of running pods whose names begin with each key. */
  readonly pods?: Readonly<Record<string, number>>
  readonly tabs?: readonly string[]
  /** Part of the text in the editor. */
  readonly text?: string
  /** The index of the lesson's open page, or part of its title or text. */
  readonly step?: number | string
  /** Each succeeds. */
  readonly commands?: readonly string[]
}

export function savedFile(file: string): File {
  const [release, name = ''] = file.split('/')
  return new File([readFileSync(`e2e/released/${release}/saved/${name}`)], name)
}

export async function addressIn(file: string): Promise<string> {
  const { search, hash } = new URL((await savedFile(file).text()).trim(), 'http://localhost/')
  return search + hash
}

export async function openStored({ file, at = '', session }: Source): Promise<Page> {
  if (file.endsWith('.txt')) return openPage(await addressIn(file))
  if (file.endsWith('storage.json')) {
    const [profile, tab] = [newProfile(), newTab(at.endsWith('.txt') ? await addressIn(at) : at)]
    const overrides = session ? { 'wheelhouse.tab': JSON.stringify({ id: session, search: '', hash: '' }) } : {}
    await writeStorage({ text: await savedFile(file).text(), overrides }, { ...profile, ...tab })
    return openTab(tab, profile)
  }
  const page = await openPage()
  const { openLesson, openRunFile } = await import('../../src/app/runs/open-dropped.ts')
  await (file.endsWith('.zip') ? openLesson : openRunFile)(savedFile(file))
  return page
}

export async function expectContents(page: Page, { pods = {}, tabs, text, step, commands = [] }: Contents) {
  if (step !== undefined) await expectStep(step)
  const { currentCluster } = await import('../../src/state/cluster/cluster-store.ts')
  const { activeBuffer } = await import('../../src/state/files/buffers.ts')
  await page.setSpeed(60)
  await eventually(() => {
    const { byPlural, objects } = currentCluster()
    const running = (byPlural.get('pods') ?? [])
      .flatMap((uid) => objects.get(uid) ?? [])
      .filter(({ goneAtMs, pod }) => goneAtMs === undefined && pod?.status === 'Running')
    for (const [prefix, count] of Object.entries(pods))
      expect(running.filter(({ name }) => name.startsWith(prefix)).length, prefix).toBe(count)
    const editor = page.buffers.store.getState()
    if (tabs) expect(editor.files.map(({ name }) => name)).toEqual(tabs)
    if (text) expect(activeBuffer(editor)?.text).toContain(text)
  })
  for (const line of commands) expect(await page.exec(line), line).toBe(0)
}

async function expectStep(step: number | string): Promise<void> {
  const player = await lessonPlayer()
  await eventually(() => {
    const { lesson, attempt } = player.state()
    const { title, text } = lesson?.pages[attempt?.page ?? -1] ?? {}
    if (typeof step === 'number') expect(attempt?.page).toBe(step)
    else expect(JSON.stringify([title, text])).toContain(step)
  })
  await player.entered()
}

/** Opens a stored cluster as its row in the Clusters dialog does. `label` is part of its name or its contents. */
export async function openCluster(label: string): Promise<void> {
  const { listSessions } = await import('../../src/features/sessions/storage/load-session.ts')
  const { openSession } = await import('../../src/features/sessions/open-run.ts')
  const { useSession } = await import('../../src/state/storage/session.ts')
  const [{ id } = expect.unreachable(label)] = (await listSessions()).filter((head) =>
    (head.name || head.contents).includes(label),
  )
  await openSession(id)
  await eventually(() => expect(useSession.getState()).toMatchObject({ id, notice: { from: 'session' } }))
}
