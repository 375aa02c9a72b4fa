import type { Locator, Page } from '@playwright/test'
import { violationsOf } from '../axe.ts'
import { apply, chooseMenuItem, diagram, editor, exec, expect, pods, showDetails, test, visit } from '../visit.ts'

const lens = (page: Page, text: string): Locator => page.locator('.codelens-decoration', { hasText: text }).first()
const line = (page: Page, text: string): Locator => page.locator('.view-line', { hasText: text }).first()

async function typeAtEnd(page: Page, text: string, ...keys: string[]): Promise<void> {
  await line(page, text).click({ position: { x: 4, y: 8 } })
  for (const key of ['End', ...keys]) await page.keyboard.press(key)
}

async function add(page: Page, kind: string): Promise<void> {
  await page.getByRole('button', { name: 'Add', exact: true }).click()
  await page.getByRole('menuitem', { name: kind }).click()
}

test.use({ hasFullSurface: true })

test('the editor stays, compares its text with the cluster, and adds to it', async ({ page }) => {
  await visit(page)
  await editor(page)
  await expect(lens(page, 'Not applied: new object')).toBeVisible()
  await apply(page)
  await expect(line(page, 'replicas:')).toContainText('now 3, all ready')
  await page.evaluate(() => window.wheelhouse.setSpeed(2))
  await typeAtEnd(page, 'matches 3 pods')
  await expect(pods(page, 'hello-web').and(page.locator('[data-spotlit]'))).toHaveCount(3)
  await exec(page, 'kubectl scale deploy/hello-web --replicas=1')
  await expect(lens(page, 'Changed in the cluster: replicas 3 → 1')).toBeVisible()
  await page.evaluate(() => window.wheelhouse.pause())
  await typeAtEnd(page, 'replicas:', 'Backspace', '5')
  await expect(lens(page, 'Not applied: replicas 1 → 5')).toBeVisible()

  await diagram(page)
    .getByRole('button', { name: /^Service hello-web/ })
    .click()
  await showDetails(page)
  await expect(page.getByRole('tabpanel', { name: 'Inspector' })).toBeVisible()
  await expect(line(page, 'kind: Service')).toBeInViewport()
  await expect(page.locator('.editor-host:focus-within')).toHaveCount(0)
  expect(await violationsOf(page)).toEqual([])

  await add(page, 'ConfigMap')
  await expect(line(page, 'kind: ConfigMap')).toBeInViewport()
  await expect(page.locator('.editor-host:focus-within')).toHaveCount(1)
  await page.keyboard.press('ControlOrMeta+z')
  await page.keyboard.press('ControlOrMeta+End')
  await expect(line(page, 'kind: Service')).toBeInViewport()
  await expect(page.locator('.editor-host')).not.toContainText(/ConfigMap|envFrom/)
  await page.keyboard.press('ControlOrMeta+Home')
  await expect(lens(page, 'Not applied: replicas 1 → 5')).toBeVisible()

  await add(page, 'HorizontalPodAutoscaler')
  await expect(line(page, 'exists')).toBeInViewport()
  await page.evaluate(() => window.wheelhouse.play())
  await page.getByRole('button', { name: 'Install', exact: true }).click()
  await expect.poll(() => exec(page, 'kubectl get apiservice v1beta1.metrics.k8s.io')).toBe(0)
  await expect(line(page, 'exists')).toBeInViewport()
  // A tab comes back where it was scrolled to, wherever its cursor is.
  await typeAtEnd(page, 'exists', 'ControlOrMeta+Home')
  await expect(line(page, 'replicas: 5')).toBeInViewport()
  await expect(async () => {
    for (let i = 0; i < 10; i++) await page.mouse.wheel(0, 500)
    await expect(line(page, 'averageUtilization')).toBeInViewport({ timeout: 1000 })
  }).toPass()
  for (const name of ['metrics-server.yaml', 'hello-web.yaml'])
    await page.locator('.editor').getByText(name, { exact: true }).click()
  await expect(line(page, 'exists')).toBeInViewport()
  await expect(page.getByRole('button', { name: 'Install', exact: true })).toHaveCount(0)
  await typeAtEnd(page, 'exists', 'Backspace', 'Backspace')
  await expect(line(page, 'not found')).toBeVisible()
  await page.keyboard.press('Control+Space')
  await page.locator('.suggest-widget').getByText('Deployment').click()
  await expect(line(page, 'exists')).toBeVisible()
  await page.keyboard.press('F12')
  await expect(line(page, 'replicas: 5')).toBeInViewport()

  await chooseMenuItem(page, 'Menu', 'Preferences')
  await page.getByText('Hints from the cluster').click()
  await expect(page.locator('.codelens-decoration')).toHaveCount(0)
  await expect(line(page, 'replicas: 5')).not.toContainText('now')
})
