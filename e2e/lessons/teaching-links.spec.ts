import { violationsOf } from '../axe.ts'
import { expect, test } from '../visit.ts'

test('a lost point leads to its step once the exam is over, and never before @always', async ({ page }) => {
  test.setTimeout(300_000)
  const slow = { timeout: 120_000 }
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  await page.addInitScript(() => {
    const tasks = [{ key: 'cka-helm-template', title: { en: 'Render' }, domain: 'architecture' }]
    const exam = { seed: 1, endsAt: Date.now() + 3_600_000, phase: 'running', current: 0, tasks }
    localStorage.setItem('wheelhouse.exam', JSON.stringify(exam))
  })
  await page.goto('?exam')
  await button('Return to the exam').click()
  await expect(page.locator('.lesson')).toHaveAttribute('data-ready', 'true', slow)
  await expect(page.locator('.teaching-link')).toHaveCount(0)
  await button('Finish').click()
  await button('Finish and grade').click()

  const report = page.getByRole('region', { name: 'Exam report' })
  await expect(report.locator('.exam-recommended button')).toHaveText(['Install and upgrade with Helm (+100%)'], slow)
  const links = report.getByRole('button', { name: 'Taught in “Install and upgrade with Helm”' })
  await expect(links).toHaveCount(4)
  expect(await violationsOf(page)).toEqual([])
  await links.first().click()
  await expect(page).toHaveURL(/lesson=helm-charts&step=fill-in-the-blanks/, slow)
  await expect(page.locator('.lesson-prediction')).toContainText('Who fills in the blanks?', slow)
  await button('Back to “Exam”').click()
  await expect(links).toHaveCount(4, slow)
})
