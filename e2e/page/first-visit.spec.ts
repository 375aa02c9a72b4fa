import { violationsOf } from '../axe.ts'
import { drawn } from '../drawn.ts'
import { clusterIsUp, diagram, expect, pods, test } from '../visit.ts'

test.use({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' })

test('a first visit shows a shop, follows the deletion of a pod, and leads to the first puzzle', async ({ page }) => {
  const button = (name: string) => page.locator('.caption').getByRole('button', { name, exact: true })
  await page.goto('.')
  await expect(button('Delete a pod')).toBeEnabled({ timeout: 90_000 })
  await expect(pods(page, 'shop-')).toHaveCount(3)
  await expect(diagram(page).getByRole('button', { name: /^Clients/ })).toContainText('no errors')
  await expect(page.locator('.editor-code')).toContainText('example/shop:1')
  await expect(page.getByRole('button', { name: 'Apply', exact: true })).toBeInViewport()
  await expect(page.getByRole('slider', { name: 'Playback position' })).toBeVisible()
  const controls = await page.locator('button, a[href], select, input, [role=tab], [role=slider]').evaluateAll(
    (all, card) =>
      all
        .filter((one) => {
          const { left, top, width, height } = one.getBoundingClientRect()
          const isOnTop = one.contains(document.elementFromPoint(left + width / 2, top + height / 2))
          return width > 4 && isOnTop && !one.closest(card)
        })
        .map((one) => one.ariaLabel ?? one.textContent),
    drawn.diagram.card,
  )
  expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(20)

  await button('Delete a pod').click()
  await expect(page.getByRole('region', { name: 'Caption' })).toContainText('delete pod shop-')
  await expect(page.locator('[data-view]')).toHaveCount(0)
  await expect(page.locator('.caption-number > span[aria-hidden]')).toHaveText('4/4', { timeout: 60_000 })
  await expect(button('Play the first puzzle')).toBeVisible({ timeout: 60_000 })
  await page.evaluate(() => window.wheelhouse.pause())
  expect(await violationsOf(page)).toEqual([])

  await button('Play the first puzzle').click()
  await expect(page).toHaveURL(/lesson=puzzle-scheduler/)
})

test('the tour leads to the first lesson @soak', async ({ page }) => {
  const button = (name: string) => page.locator('.caption').getByRole('button', { name, exact: true })
  await page.goto('.')
  await expect(button('Delete a pod')).toBeEnabled({ timeout: 90_000 })
  await page.getByRole('button', { name: 'Menu', exact: true }).click()
  await page.getByRole('menuitem', { name: /tour/i }).click()
  await expect(button('Next')).toBeFocused()
  for (let stop = 1; stop < 12; stop++) await page.keyboard.press('ArrowRight')
  await expect(button('First lesson')).toBeFocused()
  await button('Add a pod').click()
  await expect(page.getByRole('button', { name: /show all steps/ })).toBeVisible()
  await page.evaluate(() => window.wheelhouse.setSpeed(10))
  await expect(pods(page, 'shop-')).toHaveCount(4)
  await button('First lesson').click()
  await expect(page).toHaveURL(/lesson=first-pod/)
})

test('an empty cluster has no shop, and the untouched shop is not saved', async ({ page }) => {
  await page.goto('.')
  await expect(pods(page, 'shop-')).toHaveCount(3, { timeout: 90_000 })
  await page.getByRole('button', { name: 'Empty cluster' }).click()
  await page.getByRole('button', { name: 'Start cluster' }).click()
  await expect(page.getByRole('button', { name: 'Start the tour' })).toBeVisible({ timeout: 90_000 })
  await clusterIsUp(page)
  await expect(pods(page, 'shop-', '')).toHaveCount(0)
  expect(await page.evaluate(() => localStorage.getItem('wheelhouse.last-session'))).toBeNull()
  expect(await page.evaluate(() => window.wheelhouse.exec('ls *.yaml'))).toBe(2)
})
