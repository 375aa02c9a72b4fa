// A plain widget opens with a scene that the build computed, while its worker boots.
import type { Page } from '@playwright/test'
import { drawn } from '../drawn.ts'
import { diagram, expect, test } from '../visit.ts'

const workerScript = /cluster\.worker-/

/** Returns the function that lets the worker load. */
async function holdWorker(page: Page) {
  let release = () => {}
  const released = new Promise<void>((resolve) => (release = resolve))
  await page.route(workerScript, (route) => released.then(() => route.continue()))
  return release
}

/** The cards' markup, with React's generated IDs left out. */
const picture = (page: Page) => diagram(page).evaluate(({ innerHTML }) => innerHTML.replace(/_r_\w+_/g, ''))
const running = (page: Page) => diagram(page).locator(drawn.running)

test('the scene for each seed equals the live run', async ({ page: live, context, pageErrors }) => {
  pageErrors.allow(/ERR_FAILED .*\/scene-.+\.json\)/)
  await live.route(/scene-.+\.json/, (route) => route.abort())
  const scene = await context.newPage()
  await scene.addInitScript(() => {
    class SilentWorker extends EventTarget {
      postMessage(): void {}
    }
    // The setter keeps the shared context from lending a real one.
    Object.defineProperty(window, 'Worker', { get: () => SilentWorker, set() {} })
  })
  for (const seed of [1, 2, 3, 4])
    await test.step(`seed ${seed}`, async () => {
      for (const page of [scene, live]) {
        await page.goto(`embed/?seed=${seed}&paused=yes`)
        await expect(running(page).first()).toBeVisible()
      }
      const clock = await scene.locator('.widget-bar').innerText()
      await expect(live.locator('.widget-bar')).toHaveText(clock, { useInnerText: true })
      await expect.poll(() => picture(live)).toBe(await picture(scene))
    })
})

test('the live run takes over without redrawing, and keeps a click', { tag: '@isolated' }, async ({ page }) => {
  const release = await holdWorker(page)
  await page.goto('embed/?paused=yes')
  await expect(running(page).first()).toBeVisible()
  const cards = await running(page).elementHandles()
  await page.getByRole('button', { name: /^Play/ }).click()
  release()
  await expect(page.getByRole('button', { name: /^Pause/ })).toBeVisible()
  for (const card of cards) expect(await card.evaluate(({ isConnected }) => isConnected)).toBe(true)
})

test('a scene is replaced by the error if its worker does not load', { tag: '@isolated' }, async ({ page }) => {
  await page.route(workerScript, (route) => route.abort())
  await page.goto('embed/')
  await expect(page.locator('.poster')).toContainText('The simulation stopped')
})
