import type { Page } from '@playwright/test'
import { timeText } from '../../src/state/time/time-text.ts'
import { drawn } from '../drawn.ts'
import {
  apply,
  chooseFromPalette,
  chooseTimeItem,
  clusterIsUp,
  exec,
  expect,
  openExample,
  openTerminal,
  pods,
  startNewCluster,
  test,
  visit,
} from '../visit.ts'

const track = (page: Page) => page.getByRole('slider', { name: 'Playback position' })
const shown = (page: Page) => track(page).getAttribute('aria-valuetext')

/** Seeks in the past and waits until that moment is shown: pressing another key earlier would overshoot. */
async function go(page: Page, key: string) {
  const clock = page.getByRole('banner').locator('time')
  const before = await clock.textContent()
  await page.keyboard.press(key)
  await expect.poll(() => clock.textContent()).not.toBe(before)
}

/** Waits as long as fast-forward makes progress: its speed depends on the machine and is covered by benchmarks. */
async function arrives(page: Page) {
  const clock = page.getByRole('banner').locator('time')
  const progress = page.getByRole('progressbar')
  while ((await progress.count()) > 0) {
    const before = await clock.textContent()
    await expect.poll(async () => (await progress.count()) === 0 || (await clock.textContent()) !== before).toBe(true)
  }
}

test('a run can be rewound, branched, compared and returned to', { tag: '@always' }, async ({ page }) => {
  await visit(page)
  await openExample(page, 'Hello, web')
  const second = async () => Number(await track(page).getAttribute('aria-valuenow'))
  const beforeApply = await second()
  await apply(page)
  await expect(pods(page, 'hello-web-')).toHaveCount(3, { timeout: 30_000 })
  await expect.poll(() => shown(page)).toMatch(/^now, /)

  // Rewind through the recording: the pods disappear, then reappear.
  await track(page).focus()
  await page.keyboard.press('PageDown')
  await expect.poll(() => shown(page)).toMatch(/^in the past, at /)
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  for (let i = 0; i < 20 && (await pods(page, 'hello-web-', '').count()) > 0; i++) await go(page, 'PageDown')
  await expect(pods(page, 'hello-web-', '')).toHaveCount(0)
  await page.keyboard.press('End')
  await expect(pods(page, 'hello-web-')).toHaveCount(3)
  await expect.poll(() => shown(page)).toMatch(/^now, /)

  await chooseFromPalette(page, 'Step by: Message')
  // Step forward and back with the presentation remote keys.
  await page.locator('#diagram').focus()
  const clock = page.getByRole('banner').locator('time')
  const at = () => clock.textContent()
  for (let i = 0; i < 20; i++) await page.keyboard.press(',')
  await expect.poll(() => shown(page)).toMatch(/^in the past/)
  await expect.poll(at).toMatch(/\d/)
  await page.waitForTimeout(800)
  const before = await at()
  for (let i = 0; i < 12; i++) await page.keyboard.press('.')
  await expect.poll(at).not.toBe(before)
  for (let i = 0; i < 12; i++) await page.keyboard.press(',')
  await expect.poll(at).toBe(before)

  // Branch from before the Deployment was created.
  await track(page).focus()
  while ((await second()) >= beforeApply) await go(page, 'ArrowLeft')
  await expect(pods(page, 'hello-web-', '')).toHaveCount(0)
  await chooseFromPalette(page, 'Continue from this point in time')
  await expect(page.getByText('Later history is saved as branch A.')).toBeVisible({ timeout: 30_000 })
  await clusterIsUp(page)
  await expect.poll(() => shown(page)).toMatch(/^now, /)
  await page.getByRole('button', { name: 'Compare' }).click()
  const comparison = page.getByRole('dialog')
  await expect(comparison.getByRole('heading', { name: 'Only in branch A' })).toBeVisible()
  await expect(comparison).toContainText('Deployment default/hello-web')
  await page.keyboard.press('Escape')

  await page.getByRole('button', { name: 'Switch back' }).click()
  await expect(page.getByText('Switched to branch A.')).toBeVisible({ timeout: 30_000 })
  await expect(pods(page, 'hello-web-')).toHaveCount(3, { timeout: 30_000 })
})

test('fast-forward skips an hour, and can be canceled', async ({ page }) => {
  await visit(page)
  // A fast machine skips an hour between two of Playwright's polls, so the page checks in every frame.
  const hasShownProgress = page.waitForFunction(() =>
    document.querySelector('[role=progressbar][aria-label^="Fast-forwarding"]'),
  )
  await chooseTimeItem(page, '1 hour')
  await hasShownProgress
  await arrives(page)
  await expect.poll(() => shown(page)).toMatch(/^now, 1:\d\d:\d\d/)

  const weekMs = 7 * 24 * 3_600_000
  const reached = page.evaluate((atMs) => window.wheelhouse.seek(atMs), weekMs)
  await expect(page.getByRole('progressbar', { name: /Fast-forwarding/ })).toBeVisible()
  await page.getByRole('button', { name: 'Stop here' }).click()
  await expect(page.getByRole('progressbar')).toHaveCount(0)
  expect(await reached).toBeLessThan(weekMs)
  expect(await shown(page)).toMatch(/^now, /)
})

test('each mark of a lane leads to its moment', async ({ page }) => {
  await visit(page)
  await openExample(page, 'Hello, web')
  await apply(page)
  await expect(pods(page, 'hello-web-')).toHaveCount(3, { timeout: 30_000 })
  await chooseFromPalette(page, 'Show or hide the event lanes')
  const mine = page.getByRole('group', { name: 'You' }).getByRole('button', { name: /Applied hello-web\.yaml/ })
  await expect(mine).toBeVisible()
  await expect(page.getByRole('group', { name: 'Rollouts' }).getByRole('button', { name: /hello-web/ })).toBeVisible()
  await mine.click()
  await expect.poll(() => shown(page)).toMatch(/^in the past/)
  await expect(pods(page, 'hello-web-', '')).toHaveCount(0)
})

test('acting in the past keeps the picture, the clock and the terminal until the replay ends', async ({ page }) => {
  await visit(page)
  const terminal = await openTerminal(page)
  await exec(page, 'kubectl create deployment web --image=nginx; kubectl rollout status deploy/web')
  const atMs = (Number(await track(page).getAttribute('aria-valuenow')) + 30) * 1000
  for (const ms of [atMs + 60_000, atMs]) await page.evaluate((to) => window.wheelhouse.seek(to), ms)
  await expect.poll(() => shown(page)).toMatch(/^in the past/)
  const look = () =>
    page.evaluate(
      (dead) => ({
        clock: document.querySelector('header time')?.textContent?.replace(/\..*/, ''),
        dead: document.querySelectorAll(`#diagram ${dead}`).length,
        height: document.querySelector('#diagram')?.clientHeight,
        hasOutput: document.querySelector('.xterm-rows')?.textContent?.includes('successfully rolled out'),
        isReplaying: document.querySelector('.bar-notice.is-replaying progress ~ button') !== null,
      }),
      drawn.is.dead,
    )
  // The first seek also shows a moment in the past while it runs ahead.
  await expect.poll(async () => (await look()).clock).toBe(timeText(atMs, 0))
  const before = await look()
  await page.keyboard.type('echo branched\n')
  let during = before
  await expect.poll(async () => (during = await look()).isReplaying, { intervals: [20] }).toBe(true)
  for (; during.isReplaying; during = await look()) expect(during).toEqual({ ...before, isReplaying: true })
  await page.evaluate(() => window.wheelhouse.play())
  await expect(terminal).toContainText(/successfully rolled out.*echo branched/)
  await expect(pods(page, 'web-')).toHaveCount(1)
})

test('the track keeps its place, marks only changes, and starts clean in a new cluster', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 750 })
  await visit(page)
  const box = await track(page).boundingBox()
  const second = async () => Number(await track(page).getAttribute('aria-valuenow'))
  await exec(page, 'kubectl create configmap a; sleep 20')
  const beforeRead = await page.evaluate(() => window.wheelhouse.now() / 1000)
  await exec(page, 'kubectl get pods; sleep 20')
  await track(page).press('PageDown')
  await expect(page.getByRole('button', { name: 'Now', exact: true })).toBeVisible()
  await expect.poll(second).toBeLessThan(beforeRead - 10)
  expect(await second()).toBeGreaterThan(0)
  expect(await track(page).boundingBox()).toEqual(box)

  await startNewCluster(page)
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible({ timeout: 60_000 })
  await expect(track(page).locator('canvas')).toBeVisible()
  await track(page).press('Home')
  await expect.poll(() => shown(page)).toMatch(/^in the past/)
  await track(page).press('PageUp')
  await expect.poll(() => shown(page)).toMatch(/^now/)
})
