import { drawn } from '../drawn.ts'
import { exec, expect, test } from '../visit.ts'

test('a step slows down at its moment, and See it again returns to the present', async ({ page }) => {
  await page.goto('?lesson=etcd-quorum&seed=1')
  const panel = page.locator('.lesson')
  const button = (name: string) => panel.getByRole('button', { name })
  const caption = page.getByRole('region', { name: 'Caption' })
  const view = page.locator('.view-pane')
  await panel.locator('.lesson-prediction button').first().click({ timeout: 120_000 })
  await button('Show me').click()
  await expect(caption).toContainText('Slow motion · A member wins the election', { timeout: 60_000 })
  await expect(panel).toContainText('The check passed.', { timeout: 60_000 })

  await button('See it again').click()
  await expect(view).toContainText('3 of 3 available')
  await expect(button('See it again')).toBeFocused({ timeout: 60_000 })
  await expect(view).toContainText('2 of 3 available')

  // A command that is typed during the replay does not branch off in the past.
  await button('See it again').click()
  await expect(view).toContainText('3 of 3 available')
  await exec(page, 'true')
  await expect(button('See it again')).toBeVisible()
  await expect(view).toContainText('2 of 3 available')
  await expect(page.locator('.time-playhead.is-past')).toHaveCount(0)
  await expect(page.getByRole('button', { name: 'Next', exact: true })).toHaveCount(1)
})

test('a verdict waits until the picture has shown it', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  const slow = { timeout: 90_000 }
  await page.goto('?lesson=first-pod&seed=1')
  await page.locator('.lesson-prediction button').first().click(slow)
  await page.getByRole('button', { name: /^Run: kubectl run/ }).click()
  await page.locator('.lesson-status .is-success').waitFor(slow)
  expect(await page.locator(`${drawn.diagram.worker} ${drawn.pod({ name: 'shop', look: 'ready' })}`).count()).toBe(1)
})
