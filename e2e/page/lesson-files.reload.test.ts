// What a learner has typed into a step's file is never lost.
import { expect, it } from 'vitest'
import { openEditor } from './open-editor.ts'
import { enterLesson } from './open-lesson.ts'
import { eventually, openPage, type Page } from './open-page.ts'

/** The player, once the editor has the step's file. */
async function enter(page: Page, name: string) {
  const player = await enterLesson(page)
  const editor = await openEditor()
  const { fileSync, refreshFiles } = await import('../../src/bridge/files/connect-files.ts')
  /** Appends to the first line that contains `anchor`. */
  const append = async (anchor: string, text: string): Promise<void> => {
    const id = page.buffers.store.getState().files.find((file) => file.name === name)?.id ?? ''
    page.buffers.select(id)
    if (!fileSync.isCurrent) await refreshFiles()
    editor.type((before) => before.replace(new RegExp(`${anchor}.*`), `$&${text}`))
    expect(editor.active().text).toContain(text)
  }
  return { player, editor, append }
}

it('offers back the edits that the next step, trying again and Show me replace', async () => {
  const page = await openPage('?lesson=rolling-update&seed=1')
  const { player, append } = await enter(page, 'shop.yaml')
  const { restoreReplaced } = await import('../../src/features/lessons/player/step-file.ts')
  const offered = () => page.buffers.store.getState().closed.find(({ replacedOn }) => replacedOn === 1)
  const restore = async (): Promise<void> => {
    await eventually(async () => expect(await page.exec('grep -q mine shop.yaml', 1)).toBe(1))
    const [{ lesson }, replaced] = [player.state(), offered()]
    if (!lesson || !replaced) throw new Error('nothing is offered back')
    restoreReplaced(lesson, replaced)
    await eventually(async () => expect(await page.exec('grep -q mine shop.yaml', 1)).toBe(0))
  }
  await append('image:', ' #mine')
  player.openPage(1)
  await player.entered(1)
  await restore()
  await player.showSolution()
  await restore()
  await page.exec('echo "# terminal" >> shop.yaml', 1)
  await eventually(() => expect(page.buffers.store.getState().files[0]?.text).toContain('# terminal'))
  await player.tryAgain()
  expect(offered()?.text).toContain('# terminal')
})

it('carries the edits of a program over Skip, and leaves the skipped step as it was', async () => {
  const page = await openPage('?lesson=own-server&seed=1')
  const { player, editor, append } = await enter(page, 'server.js')
  await append('response.end', ' //mine')
  await player.enterStep(4)
  await player.entered(3)
  await eventually(() => expect(editor.active().text).toMatch(/redis.*\/\/mine/s))
  await player.enterStep(1)
  await player.entered(0)
  await editor.shows('//mine')
  expect(editor.active().text).not.toContain('redis')
})

it('keeps unapplied edits over a reload, but does not undo a later command or a reset', async () => {
  let page = await openPage('?lesson=rolling-update&seed=1')
  await (await enter(page, 'shop.yaml')).append('image:', ' #typed')
  page = await page.reload()
  await (await enter(page, 'shop.yaml')).editor.shows('#typed')
  expect(await page.exec('grep -q typed shop.yaml && sed -i s/typed/replaced/ shop.yaml && sleep 3')).toBe(0)

  page = await page.reload()
  const { player, editor, append } = await enter(page, 'shop.yaml')
  await editor.shows('#replaced')
  await append('image:', ' #again')
  await player.resetPage()
  await player.entered()
  await eventually(() => expect(editor.active().text).not.toContain('#again'))
  expect(await page.exec('sleep 2; grep -qE "#(again|replaced)" shop.yaml')).toBe(1)
})

it('keeps edits to an earlier step’s file over a retry, and over a reload in another step', async () => {
  const page = await openPage('?lesson=own-server&seed=1')
  const { player, editor, append } = await enter(page, 'server.js')
  await player.solve()
  await player.skipStep()
  await player.entered(1)
  await append('response.end', ' //first')
  await player.tryAgain()
  await player.entered(1)
  await editor.shows('//first')
  await append('response.end', ' //second')
  await player.enterStep(1)
  await player.entered(0)
  await editor.shows('//first //second')
  await (await enter(await page.reload(), 'server.js')).editor.shows('//first //second')
})
