import { expect, it, onTestFinished, vi } from 'vitest'
import { openInProcess } from './in-process-link.ts'
import { openEditor } from './open-editor.ts'
import { eventually, openPage, type Page } from './open-page.ts'
import { connectionState, runNotice } from './page-state.ts'

const links = () => import('../../src/features/share/run-link.ts')

async function share(page: Page) {
  const { recording, view } = await (await import('../../src/bridge/files/share-run.ts')).shareRun()
  const { files } = await page.filesApi().sharedContents(recording)
  return { link: await (await links()).packRun({ recording, view, name: '' }), names: files.map(({ name }) => name) }
}

it('keeps the current run when a link is pasted, and returns to it', async () => {
  const page = await openPage()
  const editor = await openEditor()
  editor.type('kind: Namespace\napiVersion: v1\nmetadata:\n  name: mine\n')
  expect(await editor.apply()).toEqual(['created'])
  const { link } = await share(page)
  await (await import('../../src/features/sessions/current-session.ts')).nameCurrent('My own')

  page.tab.location.hash = link
  page.tab.historyState = null
  page.dispatch('hashchange')
  const { previous } = await eventually(async () => {
    const notice = await runNotice()
    expect(notice).toMatchObject({ type: 'opened', from: 'link', previous: { name: 'My own' } })
    return notice?.type === 'opened' ? notice : { previous: undefined }
  })
  await editor.shows('name: mine')
  await (await import('../../src/features/sessions/open-run.ts')).openSession(previous?.id ?? '')
  await eventually(async () => expect(await runNotice()).toMatchObject({ from: 'session', name: 'My own' }))
})

it('reports a link with no run, or with a run from another version', async () => {
  const page = await openPage()
  await page.exec('true')
  const { link } = await share(page)
  const shared = await (await links()).unpackRun(link)
  // Another version's run has another trace, and here also a command that no longer succeeds and no checkpoint.
  const { checkpoint: _, ...run } = JSON.parse(
    JSON.stringify(shared.recording).replace('"line":"true"', '"line":"false"'),
  )
  const aged = await (await links()).packRun({ ...shared, recording: { ...run, hash: '00000000deadbeef' } })

  await page.reopen(link.slice(0, -40))
  expect([await runNotice(), await connectionState()]).toMatchObject([{ type: 'incomplete-link' }, { phase: 'live' }])
  await page.reopen(aged)
  expect(await runNotice()).toMatchObject({ type: 'opened', replayed: 'different' })
})

it('gives a link its own tabs and nothing of another cluster, and does not open it at the next visit', async () => {
  const first = await openPage()
  ;(await openEditor()).type('# password\n')
  const second = await first.reopen('?seed=2&workers=1')
  let editor = await openEditor()
  const tabs = ['hello-web.yaml', 'app/a.txt', 'b.txt']
  await second.exec('mkdir app; echo one > app/a.txt; echo two > b.txt; code app/a.txt b.txt')
  await eventually(() => expect(editor.tabs()).toEqual(tabs))
  const { link, names } = await share(second)
  expect(names.toSorted()).toEqual(['app/a.txt', 'b.txt', 'hello-web.yaml'])

  const linked = await second.reopen(link)
  editor = await openEditor()
  expect(await runNotice()).toMatchObject({ type: 'opened', from: 'link' })
  await eventually(() => expect([editor.tabs(), editor.active().text]).toEqual([tabs, 'two\n']))
  editor.type('three')
  const reloaded = await linked.reload()
  await (await openEditor()).shows('three')
  expect(await reloaded.exec('grep -q three b.txt && ! grep -q password hello-web.yaml')).toBe(0)

  await reloaded.reopen()
  editor = await openEditor()
  await editor.shows('two')
  const oldest = (await (await import('../../src/features/sessions/storage/load-session.ts')).listSessions()).at(-1)
  await (await import('../../src/features/sessions/open-run.ts')).openSession(oldest?.id ?? '')
  await editor.shows('# password')
})

it('puts text that was typed just before into the link', async () => {
  const page = await openPage()
  const editor = await openEditor()
  await page.exec('true')
  editor.type('# last keystroke\n')
  const { link } = await share(page)
  expect(await (await openPage(link)).exec('grep -q "last keystroke" hello-web.yaml')).toBe(0)
})

it('shares the present as an exercise, whose receiver has no Undo and can show Problems', async () => {
  vi.doMock('../../src/bridge/connect.ts', () => ({ openWorker: openInProcess }))
  onTestFinished(() => vi.doUnmock('../../src/bridge/connect.ts'))
  const sender = await openPage('?seed=2&workers=1')
  await sender.exec('echo ahoy > open.txt; echo mine > closed.txt; kubectl run web --image=nginx:no-such-tag; sleep 30')
  const { preparePresent, runOfPresent, shareableFiles } = await import('../../src/features/share/share-present.ts')
  expect((await shareableFiles()).all).toEqual(expect.arrayContaining(['closed.txt', 'open.txt']))
  const choices = { files: ['open.txt'], released: [] }
  expect((await shareableFiles()).examples).not.toContain('open.txt')
  const canceled = new AbortController()
  await expect(preparePresent(choices, canceled.signal, () => canceled.abort())).rejects.toThrow()
  const prepared = await preparePresent(choices)
  expect(prepared.differences).toEqual([])
  const exercise = { task: 'Fix <b>web</b>', hidesProblems: true }
  const selecting = { ...prepared, view: { ...prepared.view, marker: 'machine:worker-1' } }
  expect(runOfPresent(selecting, true).view.marker).toBe('machine:worker-1')
  const run = runOfPresent(selecting, true, exercise)
  expect(run.view.marker).toBeUndefined()
  const { withSession } = await import('../../src/features/sessions/session-file.ts')
  const { readSessionFile } = await import('../../src/features/sessions/read-session-file.ts')
  const svg = withSession('<svg><title>Picture</title></svg>', run)
  expect(svg).not.toContain('<b>')
  expect(readSessionFile(svg, 'a.svg')).toMatchObject({ recording: run.recording, view: { exercise } })

  const lacking = runOfPresent(
    { ...prepared, differences: [{ type: 'missing-objects', names: ['Ingress a/b'] }] },
    false,
    exercise,
  )
  const told = await sender.reopen(await (await links()).packRun(lacking))
  expect(await runNotice()).toMatchObject({ type: 'opened', missing: ['Ingress a/b'] })

  const seesCauses = async () => (await import('../../src/state/mode/use-can.ts')).can('seeCauses')
  const receiver = await told.reopen(await (await links()).packRun(run))
  // Only a replay that differs gets a notice in front of the task.
  expect([await runNotice(), await seesCauses()]).toEqual([undefined, false])
  const { planMove } = await import('../../src/bridge/undo/plan-move.ts')
  expect(planMove('undo', { run: receiver.snapshot(), undone: undefined })).toBeUndefined()
  expect(await receiver.exec('grep -q ahoy open.txt && ! test -e closed.txt && kubectl label pod web a=b')).toBe(0)
  await receiver.reload()
  const { setExercise, useExercise } = await import('../../src/state/exercise.ts')
  expect([useExercise.getState().exercise, await seesCauses()]).toEqual([exercise, false])
  setExercise({ ...exercise, hidesProblems: false })
  expect(await seesCauses()).toBe(true)
})
