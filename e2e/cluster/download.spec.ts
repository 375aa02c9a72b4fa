// Every request to another origin is answered by a route, so nothing leaves the browser.

import { randomBytes } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { MockGitHub } from '../../cli/testing/mock-github.ts'
import { zipFiles } from '../../common/lesson/archive.ts'
import { limits } from '../../common/recording/limits.ts'
import { chooseMenuItem, exec, expect, linkOf, openTerminal, pods, test, visit } from '../visit.ts'

const source = 'https://raw.githubusercontent.com/kubernetes/website/main/content/en/examples/new'

async function mockInternet(page: Page): Promise<string[]> {
  const requests: string[] = []
  await page.context().route(/^https:/, (route) => {
    const url = route.request().url()
    const name = /\/new\/(\w+)\.yaml$/.exec(url)?.[1]
    requests.push(url)
    if (!name) return route.abort()
    const body = `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {containers: [{name: a, image: nginx}]}}`
    return route.fulfill({ body, headers: { 'access-control-allow-origin': '*' } })
  })
  return requests
}

test('a real file is downloaded only with consent, and a link replays it offline', { tag: '@always' }, async ({
  page,
  pageErrors,
}) => {
  pageErrors.allow(/ERR_FAILED \(https:\/\/files\.example\.dev\/a\)/)
  const requests = await mockInternet(page)
  await visit(page)
  const rows = await openTerminal(page)
  const dialog = page.getByRole('dialog', { name: 'Download a real file?' })
  const apply = (name: string) => exec(page, `kubectl apply -f https://k8s.io/examples/new/${name}.yaml`)

  const input = page.locator('.xterm-helper-textarea')
  await input.focus()
  const denied = apply('first')
  await expect(dialog).toContainText(`${source}/first.yaml`)
  // A key that was meant for the terminal denies.
  await page.keyboard.press('Enter')
  expect(await denied).toBe(1)
  await expect(input).toBeFocused()
  await expect(rows).toContainText('outside this simulation')
  expect(requests).toEqual([])

  const allowed = apply('first')
  await dialog.getByRole('button', { name: 'Allow this site' }).click()
  expect([await allowed, await apply('second')]).toEqual([0, 0])
  await expect(pods(page, 'second')).toHaveCount(1)

  const blocked = exec(page, 'clear; curl https://files.example.dev/a')
  await dialog.getByRole('button', { name: 'Allow once' }).click()
  await blocked
  await expect(rows).toContainText('CORS')
  expect(requests.splice(0)).toEqual([`${source}/first.yaml`, `${source}/second.yaml`, 'https://files.example.dev/a'])

  const link = await linkOf(page)
  await page.goto('about:blank')
  await page.goto(link)
  await expect(pods(page, 'second')).toHaveCount(1, { timeout: 60_000 })
  // The link brings the files, but not the consent.
  apply('third').catch(() => undefined)
  await expect(dialog).toContainText('third.yaml')
  expect(requests).toEqual([])
})

test('a repository is cloned after one prompt, and consent can be withdrawn', async ({ page }) => {
  const main = { 'a.txt': 'cloned', 'slides.pdf': new Uint8Array(2e6) }
  const requests: string[] = []
  await page.context().route(/^https:/, async (route) => {
    requests.push(route.request().url())
    // Slow enough for the progress dialog.
    await new Promise((resolve) => setTimeout(resolve, 300))
    const response = new MockGitHub({ main }).respond(route.request().url())
    const body = Buffer.from(await response.arrayBuffer())
    await route.fulfill({ status: response.status, body, headers: { 'access-control-allow-origin': '*' } })
  })
  await visit(page, { speed: 1 })
  const rows = await openTerminal(page)
  const dialog = page.getByRole('dialog', { name: 'Download a real file?' })
  // Consent cannot help with a release file, so there is no question.
  expect(await exec(page, 'curl -fs https://github.com/school/course/releases/download/v1/a.yaml')).not.toBe(0)
  const cloned = exec(page, 'git clone https://github.com/school/course && grep cloned course/a.txt')
  await expect(dialog).toContainText('api.github.com')
  expect(requests).toEqual([])
  await dialog.getByRole('button', { name: 'Allow this site' }).click()
  await expect(page.getByRole('dialog', { name: 'Downloading' })).toBeVisible()
  expect(await cloned).toBe(0)
  await expect(rows).toContainText('slides.pdf')
  await expect(page.getByRole('dialog')).toHaveCount(0)

  await chooseMenuItem(page, 'Menu', 'Preferences')
  await page.getByRole('button', { name: 'Withdraw: github.com' }).click()
  await page.keyboard.press('Escape')
  exec(page, 'cd course; git pull').catch(() => undefined)
  await expect(dialog).toBeVisible()
})

test('the consent prompt names the lesson whose setup requests the download', { tag: '@always' }, async ({ page }) => {
  await mockInternet(page)
  const index = { title: 'Day one', details: { intro: { text: 'a.md', background: 'a.sh' } } }
  const files = { 'index.json': JSON.stringify(index), 'a.md': 'A', 'a.sh': 'curl https://files.example.dev/a' }
  const buffer = Buffer.from(zipFiles(new Map(Object.entries(files).map(([path, text]) => [path, Buffer.from(text)]))))
  await page.goto('?lessons')
  await page.getByRole('tab', { name: 'For teachers' }).click()
  await page.getByRole('tab', { name: 'Import' }).click()
  await page.locator('input[accept=".zip"]').setInputFiles({ name: 'a.zip', mimeType: 'application/zip', buffer })
  await expect(page.getByRole('dialog', { name: 'Download a real file?' })).toContainText('Day one', {
    timeout: 90_000,
  })
})

test('a dropped course that is too large loses its pictures, and says so', async ({ page }) => {
  const course = test.info().outputPath('course')
  mkdirSync(course, { recursive: true })
  writeFileSync(`${course}/a.txt`, 'kept')
  writeFileSync(`${course}/photo.jpg`, randomBytes(limits.inputLength))
  await visit(page, { speed: 1 })
  const session = await page.context().newCDPSession(page)
  const data = { items: [], files: [course], dragOperationsMask: 1 }
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await session.send('Input.dispatchDragEvent', { type, x: 120, y: 300, data })
  await expect(page.getByText('left out (1): photo.jpg').first()).toBeVisible()
  expect(await exec(page, 'sleep 1; grep kept course/a.txt')).toBe(0)
})
