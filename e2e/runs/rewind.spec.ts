import type { Page } from '@playwright/test'
import { diagram, exec, expect, openTerminal, pods, test, visit } from '../visit.ts'

/** Scales a Deployment from two pods to three at minute 6. Returns the number of workers started so far. */
async function scaleLate(page: Page, deviceMemory: number): Promise<() => number> {
  let started = 0
  page.on('worker', () => started++)
  await page.addInitScript((value) => {
    Object.defineProperties(navigator, { deviceMemory: { value }, hardwareConcurrency: { value: 4 } })
  }, deviceMemory)
  await visit(page)
  await openTerminal(page)
  await exec(page, 'kubectl create deployment web --image=nginx --replicas=2')
  await page.evaluate(() => window.wheelhouse.seek(360_000))
  expect(started).toBe(1)
  await exec(page, 'kubectl scale deployment web --replicas=3')
  await expect(pods(page, 'web-')).toHaveCount(3)
  return () => started
}

async function undo(page: Page): Promise<void> {
  await diagram(page).focus()
  await page.keyboard.press('u')
}

test('Undo late in a run takes over the standby worker', async ({ page, troubles: _ }) => {
  const started = await scaleLate(page, 8)
  await expect.poll(started).toBe(2)
  await undo(page)
  await expect(pods(page, 'web-', '')).toHaveCount(2)
  const terminal = page.locator('.xterm-rows')
  await expect(terminal).toContainText('deployment.apps/web created')
  await expect(terminal).not.toContainText('scaled')
  // Time passes as it did before.
  expect(await exec(page, 'sleep 5')).toBe(0)
  await expect.poll(started).toBe(3)
  await expect.poll(() => page.workers().length).toBe(2)

  await page.getByRole('button', { name: 'Switch back' }).click()
  await expect(pods(page, 'web-')).toHaveCount(3)
  await expect(terminal).toContainText('scaled')
})

test('a device with little memory has no standby, and keeps the picture during the replay', async ({
  page,
  troubles: _,
}) => {
  const started = await scaleLate(page, 2)
  await exec(page, 'sleep 20')
  expect(started()).toBe(1)
  let release = (): void => undefined
  const released = new Promise<void>((resolve) => (release = resolve))
  await page.route(/\/cluster\.worker.*\.js$/, async (route) => {
    await released
    await route.continue()
  })
  await undo(page)
  const notice = page.locator('.notice.is-opening')
  await expect(notice.getByRole('button', { name: 'Cancel' })).toBeVisible()
  await expect(pods(page, 'web-')).toHaveCount(3)
  await expect(page.locator('.xterm-rows')).toContainText('sleep 20')
  release()
  await expect(notice).toHaveCount(0)
  await expect(page.locator('.xterm-rows')).not.toContainText('sleep 20')
})
