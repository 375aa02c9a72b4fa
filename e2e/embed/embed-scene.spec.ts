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

for (const seed of [1, 2, 3, 4])
  test(`the scene for seed ${seed} equals the live run${seed === 1 ? ' @always' : ''}`, { tag: '@isolated' }, async ({
    page,
    pageErrors,
  }) => {
    pageErrors.allow(/ERR_FAILED .*\/scene-.+\.json\)/)
    const address = `embed/?seed=${seed}&paused=yes`
    const release = await holdWorker(page)
    await page.goto(address)
    await expect(running(page).first()).toBeVisible()
    const scene = { picture: await picture(page), clock: await page.locator('.widget-bar').innerText() }
    release()

    await page.route(/scene-.+\.json/, (route) => route.abort())
    await page.goto(address)
    await expect(running(page).first()).toBeVisible()
    await expect(page.locator('.widget-bar')).toHaveText(scene.clock, { useInnerText: true })
    await expect.poll(() => picture(page)).toBe(scene.picture)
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
