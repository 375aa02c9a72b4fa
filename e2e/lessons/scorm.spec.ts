import { readFileSync } from 'node:fs'
import type { FrameLocator, Locator, Page } from '@playwright/test'
import { homeworkFiles } from '../../cli/lessons/testing/homework-lesson.ts'
import { zipFiles } from '../../common/lesson/archive.ts'
import { packedItem } from '../../common/lesson/homework/packed-item.ts'
import { readHandIn } from '../../common/lesson/homework/read-hand-in.ts'
import { exportSite } from '../export-site.ts'
import { expect, test } from '../visit.ts'
import { type Platform, startPlatform } from './scorm-platform.ts'

const button = (parent: Page | FrameLocator | Locator, name: string | RegExp): Locator =>
  parent.getByRole('button', { name, exact: true })
const appOf = (page: Page): FrameLocator => page.frameLocator('iframe').frameLocator('iframe')
const exec = (app: FrameLocator, line: string): Promise<number> =>
  app
    .locator('body')
    .evaluate((_, text) => window.wheelhouse.setSpeed(10).then(() => window.wheelhouse.exec(text)), line)

async function download(page: Page, trigger: Locator): Promise<Buffer> {
  const [file] = await Promise.all([page.waitForEvent('download'), trigger.click()])
  return readFileSync(await file.path())
}

let platform: Platform
test.afterEach(async ({ page }) => {
  // An open page would log errors once its server is gone.
  await page.close()
  platform?.close()
})

test('a package loses no work to a failed commit, a second student or another computer', { tag: '@isolated' }, async ({
  page,
  browser,
}) => {
  test.setTimeout(360_000)
  await page.route('**/settings.zip', (route) => route.fulfill({ body: Buffer.from(zipFiles(homeworkFiles)) }))
  await page.goto('?lesson=settings.zip')
  await button(page, 'Lesson options').waitFor()
  await page.getByRole('button', { name: 'Lessons', exact: true }).click()
  await page.getByRole('tab', { name: 'For teachers' }).click()
  await page.getByRole('tab', { name: 'Assign homework' }).click()
  await page.locator('summary', { hasText: 'settings.zip' }).click()
  await page.getByRole('checkbox', { name: 'Settings', exact: true }).check()
  await page.evaluate(() => window.wheelhouse.pause())
  await page.getByLabel('Turn off Show me').check()
  // The first request gets no response, so there is time to cancel.
  await page.route('**/files.json', () => undefined, { times: 1 })
  await Promise.all([page.waitForRequest('**/files.json'), button(page, 'Save as SCORM package').click()])
  await button(page.getByRole('tabpanel', { name: 'Assign homework' }), 'Cancel').click()
  await page.unrouteAll()
  const zip = await download(page, button(page, 'Save as SCORM package'))
  expect(zip.length).toBeLessThan(17e6)
  platform = await startPlatform(zip)
  const scoreOf = (student: string): string | undefined => platform.records.get(student)?.core.score.raw

  const app = appOf(page)
  const hosts = new Set<string>()
  await page.goto(platform.playerUrl('A'))
  page.on('request', (request) => hosts.add(new URL(request.url()).host))
  await expect(button(app, 'Start: Settings')).toBeVisible()
  await expect(app.getByRole('dialog').getByRole('tab')).toHaveCount(0)
  await button(app, 'Start: Settings').click()
  await button(app, 'Nothing').click()
  await expect(button(app, 'Try this step again')).toBeVisible()
  await expect(button(app, 'Show me')).toHaveCount(0)
  platform.refusesCommits = true
  await exec(app, 'kubectl delete configmap stale')
  const failure = app.getByRole('alert').filter({ hasText: 'has not reached your learning platform' })
  await button(failure, 'Hand in').click()
  expect(readHandIn('file', await download(page, button(app, 'Save the file')))).toMatchObject({
    student: '학생 A',
    studentId: 'A',
    lessons: [{ source: packedItem(homeworkFiles), steps: [{ score: 1 }], runs: expect.any(String) }],
  })

  await page.goto(platform.playerUrl('B'))
  await expect(failure).toBeVisible()
  platform.refusesCommits = false
  await button(failure, 'Try again').click()
  await expect(failure).toHaveCount(0)
  await expect(app.locator('.homework-assignment')).toContainText(/학생 B.*Not started/)
  expect([scoreOf('A'), scoreOf('B')]).toEqual(['', ''])
  const databases = await page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name))
  const keys = await page.evaluate(() => [localStorage, sessionStorage].flatMap((storage) => Object.keys(storage)))
  for (const name of [...databases, ...keys]) expect(name).toMatch(/^\["scorm","\w+","[AB]"\]/)

  await page.goto(platform.playerUrl('A'))
  await expect.poll(() => scoreOf('A')).toBe('33.33')
  await button(app, 'Continue: Settings').click()
  await button(app.locator('.lesson'), 'Next').click()
  await button(app, 'It is stored').click()
  await exec(app, 'kubectl apply -f menu.yaml')
  await expect.poll(() => scoreOf('A')).toBe('66.67')
  await button(app, 'Lesson options').click()
  await app.getByRole('menuitem', { name: 'Hand in' }).click()
  await expect(app.locator('.homework-hand-in')).toContainText('2 of 3 points')
  await expect(app.locator('.homework-hand-in')).not.toContainText('the browser where you did it')
  expect([...hosts].filter(Boolean)).toEqual([new URL(platform.launchUrl).host])

  await page.goto(platform.playerUrl('A'))
  await button(app, 'Erase my work').click()
  await button(app, 'Erase everything').click()
  await expect(page.frameLocator('iframe').getByRole('status')).toContainText('has been erased')
  const left = await page.evaluate(() => [localStorage, sessionStorage].flatMap((storage) => Object.keys(storage)))
  expect(new Set(left.map((key) => /"(\w)"\]/.exec(key)?.[1]))).toEqual(new Set(['B']))
  await page.close()

  const other = await browser.newPage()
  await other.goto(platform.playerUrl('A'))
  await expect(appOf(other).locator('.homework-assignment')).toContainText(/66\.67%.*still count.*In progress, 2\/3/)
  expect(platform.records.get('A')?.core).toMatchObject({ lesson_status: 'incomplete', score: { raw: '66.67' } })
  await button(appOf(other), 'Hand in').click()
  await expect(appOf(other).locator('.homework-hand-in')).toContainText('the browser where you did it')
  await other.reload()
  await button(appOf(other), 'Continue: Settings').click()
  await expect(button(appOf(other), '3. Label')).toHaveAttribute('aria-current', 'step', { timeout: 60_000 })
  await expect(button(appOf(other), 'Try this step again')).toBeVisible()
  await exec(appOf(other), 'kubectl label configmap menu tier=web')
  await appOf(other).getByLabel('In metadata').check()
  await appOf(other).locator('.lesson-quiz button').click()
  await expect(appOf(other).locator('.lesson')).toContainText('Your learning platform has your score: 100%')
  await expect(button(appOf(other), 'Hand in')).toHaveCount(0)
  expect(platform.records.get('A')?.objectives).toMatchObject({
    0: { id: expect.stringMatching(/^Settings_/), status: 'completed', score: { raw: '100' } },
  })
  await other.close()
})

test('without a platform, a package from the CLI says so, runs programs and offers Hand in', async ({ page }, info) => {
  const file = info.outputPath('week-3.zip')
  await exportSite(file, '--scorm', 'https://site.test/?assignment=Week+3&seed=1&item=first-pod&item=exam:cka-short:2')
  platform = await startPlatform(readFileSync(file))
  await page.goto(platform.launchUrl)
  await page.getByLabel('Your name').fill('Student 1')
  await button(page, 'Open the assignment').click()
  const app = page.frameLocator('iframe')
  await expect(app.getByRole('region', { name: 'Week 3' })).toContainText(
    /About [34]\d min.*No learning platform responded/,
  )
  await button(app, 'Hand in').click()
  await expect(app.getByLabel('Your name')).toHaveValue('Student 1')
  // The JavaScript engine is Wasm.
  expect(
    await exec(app, `kubectl run js -i --image=node:24-alpine --restart=Never -- node -e 'process.exit(6 * 7)'`),
  ).toBe(42)
})

test(
  'a lesson in a package says what Show me costs, loads no editor and offers no authoring',
  { tag: '@isolated' },
  async ({ page }, info) => {
    const file = info.outputPath('week-1.zip')
    await exportSite(file, '--scorm', 'assignment=Week+1&seed=1&item=why-orchestration')
    platform = await startPlatform(readFileSync(file))
    const requests: string[] = []
    page.on('request', (request) => requests.push(request.url()))
    await page.goto(platform.playerUrl('A'))
    const app = appOf(page)
    await button(app, /^Start: /).click()
    await app.locator('.lesson-prediction button').first().click()
    await expect(button(app, /^Show me/)).toContainText('0 points')
    expect(requests.filter((url) => /monaco|code-editor/.test(url))).toEqual([])
    await button(app, /^Show me/).press('ControlOrMeta+k')
    await app.getByRole('dialog').getByRole('combobox').fill('lesson')
    await expect(app.getByRole('option', { name: /^Lessons/ })).toBeVisible()
    await expect(app.getByRole('option', { name: 'Turn this cluster into a lesson' })).toHaveCount(0)
  },
)

test('a puzzle in a package reports the round', async ({ page }, info) => {
  const file = info.outputPath('week-2.zip')
  await exportSite(file, '--scorm', 'assignment=Week+2&seed=1&item=puzzle-service')
  platform = await startPlatform(readFileSync(file))
  await page.goto(platform.playerUrl('A'))
  const app = appOf(page)
  await button(app, /^Start: /).click()
  await button(app, 'shop: app=web').click({ timeout: 90_000 })
  await expect(app.locator('.board-scores[data-passed=true]')).toHaveCount(1, { timeout: 90_000 })
  await expect.poll(() => platform.records.get('A')?.core.score.raw).toBe('25')
  await button(app, 'Leave the puzzle').click()
  await expect(app.locator('.homework-assignment')).toContainText('In progress, 1/4')
})
