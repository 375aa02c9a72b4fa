// More work that users saved with release 1.1.0.
import { execFileSync } from 'node:child_process'
import { cpSync, writeFileSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import type { Page } from '@playwright/test'
import { marked } from 'marked'
import { siteServer } from '../../cli/site.ts'
import { expectSlide, talk } from '../talks/talk.ts'
import { chooseFromPalette, exec, expect, openSessions, pods, test, visit } from '../visit.ts'
import { expectCommands, isReady, lesson, savedFiles } from './saved-files.ts'

const { linkIn, pathOf, read, restoreStorage } = savedFiles('b43722e')
const slow = { timeout: 90_000 }

const cluster = (page: Page, name: string) => page.getByRole('dialog').getByRole('listitem').filter({ hasText: name })
const hasConfigMap = async (page: Page, name: string) => (await exec(page, `kubectl get configmap ${name}`)) === 0

async function openCluster(page: Page, name: string): Promise<void> {
  await openSessions(page)
  await cluster(page, name).getByRole('button').first().click()
}

async function expectNewPier(page: Page): Promise<void> {
  const tabs = page.getByRole('list', { name: 'Open files' }).getByRole('listitem')
  await expect(tabs).toHaveText(['notes.txt'], slow)
  await expect(page.locator('.editor-code')).toContainText('not saved yet 배')
  await expect(pods(page, 'tug-').first()).toBeVisible(slow)
  await expectCommands(page, [
    'test "$(readlink pier/current.yaml)" = tug.yaml',
    'test "$(stat -c %a pier/run.sh)" = 750',
    'test -d pier/empty -a -s log.txt -a -s closed.txt',
    'kubectl get configmap script notes instead',
    'jq -r ".auths[].auth" ~/.docker/config.json | base64 -d | grep -q ":password-not-recorded$"',
  ])
}

test('link.txt has the files that were copied from another cluster', async ({ page }) => {
  await page.goto(linkIn('link.txt'))
  await expectNewPier(page)
})

test('cluster.wheelhouse.json has its files and its undone changes', async ({ page }) => {
  await visit(page, { speed: 1 })
  const dataTransfer = await page.evaluateHandle(() => new DataTransfer())
  await dataTransfer.evaluate(
    ({ items }, text) => void items.add(new File([text], 'cluster.wheelhouse.json')),
    read('cluster.wheelhouse.json'),
  )
  await page.locator('#diagram').dispatchEvent('drop', { dataTransfer })
  await page.getByRole('button', { name: /^Redo: .*undone/ }).click(slow)
  await expect(page.getByRole('button', { name: /^Undo: .*undone/ })).toBeEnabled(slow)
  await expectNewPier(page)
  expect(await hasConfigMap(page, 'undone')).toBe(true)
  await chooseFromPalette(page, 'Recover undone changes')
  await expect(page.getByRole('button', { name: /^Undo: .*displaced/ })).toBeEnabled(slow)
  expect([await hasConfigMap(page, 'displaced'), await hasConfigMap(page, 'instead')]).toEqual([true, false])
})

test('browser-storage.json has its journal, the text in nano and its other cluster', async ({ page }) => {
  await restoreStorage(page)
  await page.goto('./')
  await expect(page.locator('.terminal-editor')).toContainText('never written', slow)
  await expect(page.locator('.editor-code')).toContainText('only in the journal')
  await page.locator('.terminal-editor .cm-content').press('Control+x')
  await page.keyboard.press('n')
  await expect(page.locator('.terminal-editor')).toHaveCount(0)
  await expectCommands(page, ['kubectl get configmap journaled'])
  await openCluster(page, 'Old pier')
  await expect(page).toHaveTitle(/Old pier/, slow)
  await expectCommands(page, ['kubectl get configmap first-cluster', 'test -d pier -a ! -e notes.txt'])
})

test('step-link.txt prepares the step that it names', async ({ page }) => {
  await page.goto(linkIn('step-link.txt'))
  await isReady(page)
  await expect(lesson(page).locator('.lesson-pages [aria-current]')).toHaveAccessibleName(/Crash it/)
  await expect(lesson(page)).toContainText('steps 1–2')
})

test('attempt-storage.json is found by assignment-link.txt and step-link.txt', async ({ page }) => {
  await savedFiles('b43722e', 'attempt-storage.json').restoreStorage(page)
  await page.goto(linkIn('assignment-link.txt'))
  await page.getByRole('button', { name: /^Continue (as |the earlier work)/ }).click(slow)
  await expect(page.locator('.homework-assignment')).toContainText(/Your first pod.*In progress, 2\/5/s, slow)
  await page.goto(linkIn('step-link.txt'))
  await page.getByRole('button', { name: 'Continue as Student 1' }).click(slow)
  await isReady(page)
  await expect(lesson(page).locator('.lesson-pages [aria-current]')).toHaveAccessibleName(/Crash it/)
  await expectCommands(page, ['kubectl get pod shop | grep -q Running', 'grep -qx mine ~/note.txt'])
})

test('Week-10-Student-1.hand-in.json keeps its score', async ({ page }) => {
  await page.goto('./?lessons')
  for (const name of ['For teachers', 'Class results']) await page.getByRole('tab', { name }).click()
  await page.locator('.homework-results input[type=file]').setInputFiles(pathOf('Week-10-Student-1.hand-in.json'))
  await expect(page.locator('.homework-score')).toHaveText('1/4', slow)
})

test('talk-storage.json resumes its talk, which ends in the cluster that it came from', async ({ page }) => {
  await savedFiles('b43722e', 'talk-storage.json').restoreStorage(page)
  await page.goto('./')
  await expect(pods(page, 'ferry-')).toHaveCount(3, slow)
  await openCluster(page, 'Demonstration')
  await expectSlide(page, 4)
  await expect(talk(page)).toContainText(/kubectl scale .*ferry.*deployment\.apps\/ferry scaled/s, slow)
  await page.keyboard.press('End')
  await expectSlide(page, 5)
  await page.getByRole('button', { name: 'End the talk' }).click()
  await expect(talk(page)).toHaveCount(0, slow)
  await expect(pods(page, 'ferry-')).toHaveCount(3, slow)
  // The talk is removed after the other cluster has opened, and the dialog reads its list only once.
  await expect(async () => {
    await page.keyboard.press('Escape')
    await openSessions(page)
    await expect(cluster(page, 'ferry')).toHaveText([/^ferry.*Current/], { timeout: 15_000 })
  }).toPass(slow)
})

test('published is updated, and has both stills of post.md', async ({ page }, info) => {
  cpSync(pathOf('published'), info.outputPath('w'), { recursive: true })
  const publish = ['cli/wheelhouse.ts', 'publish', pathOf('post.md'), '--out', info.outputPath('w')]
  execFileSync(process.execPath, ['--import', 'tsx', ...publish])
  const post = marked.parse(read('post.md'), { async: false }).replace('</pre>', '$&<div style="height:300vh"></div>')
  const head = '<!doctype html><meta charset="utf-8"><script src="w/embed/figures.js"></script>'
  writeFileSync(info.outputPath('index.html'), head + post)
  const server = siteServer(info.outputPath(), '/')
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  try {
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)
    const frames = page.locator('iframe')
    const stills = page.locator('img:visible')
    await expect(stills.first()).toHaveAttribute('alt', /^A tug is replaced 배/)
    await expect(stills.last()).toHaveAttribute('alt', /skiff/)
    await stills.last().scrollIntoViewIfNeeded()
    await expect(frames.last().contentFrame().locator('.drawing')).toContainText('etcd', slow)
    await expect(frames).toHaveCount(1)
    await page.getByRole('button', { name: 'Run this cluster' }).first().click()
    await expect(frames.first().contentFrame().locator('body')).toContainText(/pod "tug-\S+" deleted/, slow)
  } finally {
    await page.close()
    server.close()
  }
})
