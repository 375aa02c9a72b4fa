import { apply, expect, openExample, pods, test, visit } from '../visit.ts'

test('time and drawing stop while paused, and a step delivers one message', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await visit(page)
  const clock = page.getByRole('banner').locator('time')
  const time = page.getByRole('region', { name: 'Time' })
  await time.getByRole('button', { name: 'Pause' }).click()
  await expect(time.getByRole('button', { name: 'Play' })).toBeVisible()
  // The diagram animates through the last frame to catch up with the cluster. The wall-clock time this takes depends on the
  // browser's frame rate.
  const standsFor = async (ms: number) => {
    const shown = await clock.textContent()
    await page.waitForTimeout(ms)
    return (await clock.textContent()) === shown
  }
  await expect.poll(() => standsFor(400)).toBe(true)
  const paused = await clock.textContent()
  await page.waitForTimeout(600)
  expect(await clock.textContent()).toBe(paused)

  // A paused page does not redraw, even with messages in flight.
  await page.keyboard.press('.')
  const framesAskedFor = () =>
    page.evaluate(async () => {
      // The browser numbers animation frame requests sequentially.
      const before = requestAnimationFrame(() => {})
      await new Promise((resolve) => setTimeout(resolve, 1000))
      return requestAnimationFrame(() => {}) - before - 1
    })
  await expect.poll(framesAskedFor).toBe(0)
  const stepped = await clock.textContent()

  await openExample(page, 'Hello, web')
  await apply(page)
  await expect(page.getByRole('main').getByText('The simulation is paused')).toBeVisible()
  await expect(pods(page, 'hello-web-', '')).toHaveCount(0)

  // kubectl's first request is in flight: a few messages later, cluster time has advanced.
  for (let i = 0; i < 8; i++) {
    await page.locator('#diagram').press('.')
    await expect(time.getByRole('button', { name: 'Play' })).toBeVisible()
  }
  await expect(clock).not.toHaveText(stepped ?? '')

  await time.getByRole('button', { name: 'Play' }).click()
  await expect(pods(page, 'hello-web-')).toHaveCount(3, { timeout: 30_000 })
})
