// Any step opens from a link or its number, and a control plays its step again.
import type { Page } from '@playwright/test'
import { exec, expect, setSpeed, test } from '../visit.ts'

const slow = { timeout: 90_000 }
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const numberOf = (page: Page, step: number) => page.locator(`.lesson-pages [aria-label^="${step}. "]`)

async function isAt(page: Page, step: number): Promise<void> {
  await page.locator(`.lesson[data-ready="true"] [aria-label^="${step}. "][aria-current]`).waitFor(slow)
}

async function showMe(page: Page): Promise<void> {
  await page.locator('.lesson-prediction button').first().click()
  await setSpeed(page, 10)
  await button(page, 'Show me').click()
  await expect(page.locator('.lesson-status')).toContainText('The check passed.', slow)
}

test.use({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' })

test('a link opens a step, whose control quotes its own run, and a skipped step can be done later @soak', async ({
  page,
}) => {
  test.setTimeout(240_000)
  await page.goto('?lesson=outage-drain&seed=1&step=2')
  await isAt(page, 2)
  await expect(page.locator('.lesson-skipped')).toContainText('The solution of step 1 has prepared this cluster.')
  await expect(numberOf(page, 1)).toHaveAccessibleName(/Skipped$/)
  await showMe(page)

  await button(page, /^Decrease Pods/).click()
  await expect(page.locator('.lesson-verdict')).toContainText(/minAvailable 0.* [1-9]\d* requests failed/, slow)
  await expect(button(page, /^Decrease Pods/)).toBeFocused()
  await expect(page.locator('.lesson-reveal')).toHaveCount(0)
  await button(page, 'Next').click()
  await isAt(page, 3)
  expect(await exec(page, `test "$(kubectl get pdb shop -o jsonpath='{.spec.minAvailable}')" = 1`)).toBe(0)

  await numberOf(page, 1).click()
  await isAt(page, 1)
  await expect(page.locator('.lesson-prediction')).toBeVisible(slow)
  await expect(numberOf(page, 2)).toHaveAccessibleName(/Done$/)
})

test("a link opens a puzzle's round, and a talk's step", async ({ page }) => {
  test.setTimeout(180_000)
  await page.goto('?lesson=puzzle-scheduler&step=3')
  await expect(page.locator('.board[data-ready="true"] .board-place')).toContainText(/3.*4/, slow)
  await page.goto('?lesson=outage-drain&talk&step=3')
  await expect(page.getByText('A colleague in a hurry').first()).toBeVisible(slow)
})
