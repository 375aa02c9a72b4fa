import type { Locator, Page } from '@playwright/test'
import { diagram, exec, expect, openSessions, test, visit } from '../visit.ts'

const node = (page: Page, name: string, status = ''): Locator =>
  diagram(page).locator(`[aria-label^="Machine ${name}. ${status}"]`)

async function openBuilder(page: Page, name = 'Machines'): Promise<Locator> {
  await openSessions(page)
  await page.getByRole('dialog').getByRole('button', { name, exact: true }).click()
  return page.getByRole('dialog', { name })
}

test('machines are added and removed during a run, and the changes survive a reload', { tag: '@always' }, async ({
  page,
}) => {
  await visit(page)
  const builder = await openBuilder(page)
  await builder.getByRole('button', { name: 'Add machine' }).click()
  await expect(builder.getByLabel('Name')).toBeFocused()
  await builder.getByLabel('Name').fill('db-1')
  await builder.getByLabel('Zone').fill('zone-b')
  await builder.getByLabel('Taints').fill('dedicated=db')
  await page.keyboard.press('Enter')
  await expect(builder.getByRole('alert')).toContainText('"dedicated=db" is not a valid taint')
  await builder.getByLabel('Taints').fill('dedicated=db:NoSchedule')
  await page.keyboard.press('Enter')
  await expect(builder.getByRole('listitem').filter({ hasText: 'db-1' })).toContainText('zone-b')

  await builder.getByRole('button', { name: 'Remove worker-2' }).click()
  await builder.getByRole('button', { name: 'Remove', exact: true }).click()
  await expect(builder.getByRole('status')).toHaveText('Removed worker-2.')
  await page.keyboard.press('Escape')
  await expect(node(page, 'db-1', 'Ready')).toBeVisible({ timeout: 30_000 })
  await expect(node(page, 'worker-2')).toHaveCount(0)
  const check = 'kubectl describe nodes -l topology.kubernetes.io/zone=zone-b | grep dedicated=db:NoSchedule'
  expect(await exec(page, `${check} && ! kubectl get node worker-2`)).toBe(0)

  await page.reload()
  await expect(node(page, 'db-1', 'Ready')).toBeVisible({ timeout: 60_000 })
  await expect(node(page, 'worker-2')).toHaveCount(0)
  await page.evaluate(() => window.wheelhouse.seek(5000))
  await expect(node(page, 'worker-2')).toBeVisible()
  await expect(node(page, 'db-1')).toHaveCount(0)
})

test('a new cluster starts with the machines that were chosen @soak', async ({ page }) => {
  await visit(page)
  const builder = await openBuilder(page, 'New cluster')
  await builder.getByText('Other kinds, machines and version').click()
  await builder.getByLabel('Workers', { exact: true }).fill('30')
  await expect(builder.getByText('worker-29')).toBeVisible()
  await builder.getByLabel('Workers', { exact: true }).fill('3')
  await builder.getByRole('button', { name: 'Remove worker-3' }).click()
  await builder.getByRole('button', { name: 'Edit worker-1' }).click()
  await builder.getByLabel('CPUs').fill('6')
  await builder.getByRole('button', { name: 'Save' }).click()
  await builder.getByRole('button', { name: 'Start cluster' }).click()
  await expect(node(page, 'worker-3')).toHaveCount(0)
  await expect(node(page, 'worker-1', 'Ready')).toBeVisible({ timeout: 60_000 })
  await page.evaluate(() => window.wheelhouse.setSpeed(10))
  expect(await exec(page, 'test "$(ssh worker-1 nproc)" = 6')).toBe(0)
})
