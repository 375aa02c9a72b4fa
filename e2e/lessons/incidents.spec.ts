import { violationsOf } from '../axe.ts'
import { diagram, expect, test } from '../visit.ts'

test('a shared incident shows its traffic without the cause, survives a reload, and ends when repaired', {
  tag: '@always',
}, async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const isReady = () => expect(page.locator('.lesson')).toHaveAttribute('data-ready', 'true', { timeout: 90_000 })
  await page.goto('?lessons')
  await page.getByRole('tab', { name: 'Incidents' }).click()
  await page.getByLabel('Seed').fill('7')
  expect(await violationsOf(page)).toEqual([])
  const link = await page.getByLabel('Link for a class').inputValue()
  expect(link).toContain('?lesson=incident-v2-easy-7')

  await page.goto(link)
  await isReady()
  await page.getByRole('button', { name: /^Hint \(/ }).click()
  await page.reload()
  await isReady()
  await expect(page.locator('.lesson-hint')).toHaveCount(1)
  await expect(page.locator('.lesson blockquote')).toBeVisible()
  await expect(diagram(page)).toHaveCount(0)
  await expect(page.locator('.traffic-totals')).toContainText(/[1-9]\d* failed/)
  await expect(page.locator('.traffic').getByRole('button')).toHaveCount(0)
  await expect(page.locator('.traffic .chart').getByRole('img')).toHaveAccessibleName(
    /^(?!.*because).*failed in [\d mins]+$/,
  )

  await button('Check').click()
  await expect(page.locator('.lesson-status')).toContainText('Not yet')
  await button('Show me').click()
  await page.evaluate(() => window.wheelhouse.setSpeed(10))
  await button('Another incident').click({ timeout: 90_000 })
  await expect(button('Incident 7 · Easy · Resolved')).toBeVisible()
})
