import { clusterIsUp, expect, test } from './visit.ts'

test('the page turns dark with the system, and takes on its contrast, while it is open', async ({
  page,
  troubles: _,
}) => {
  await page.goto('?seed=1')
  await clusterIsUp(page)
  const root = page.locator('html')
  await expect(root).toHaveAttribute('data-theme', 'light')
  await page.emulateMedia({ colorScheme: 'dark' })
  await expect(root).toHaveAttribute('data-theme', 'dark')
  await page.emulateMedia({ contrast: 'more' })
  await expect(root).toHaveAttribute('data-contrast', 'high')
})
