// How the picture, the terminal and the editor share the window.
import type { Page } from '@playwright/test'
import { apply, exec, expect, openPanel, openTerminal, pods, replaceText, results, run, test, visit } from '../visit.ts'

test.use({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' })

const halfScreens = [
  { width: 960, height: 950 },
  { width: 683, height: 650 },
]

async function heightOf(page: Page, selector: string): Promise<number> {
  return Math.round((await page.locator(selector).boundingBox())?.height ?? 0)
}

test('a command shows its effect on half a screen and on a phone', async ({ page }) => {
  await visit(page)
  await openTerminal(page)
  await run(page, 'kubectl run web --image=nginx; kubectl run broken --image=nginx:nope')
  for (const size of halfScreens) {
    await page.setViewportSize(size)
    await expect(page.locator('.dock')).toHaveCount(1)
    await expect(page.locator('.dock')).toHaveCSS('width', `${size.width}px`)
    await expect(page.locator('.xterm-screen')).toBeInViewport({ ratio: 0.99 })
    await expect(pods(page, 'web')).toBeInViewport()
  }
  await page.setViewportSize({ width: 390, height: 750 })
  const status = page.locator('.phone-status')
  await expect(status.locator('.caption-text')).toBeInViewport()
  await status.getByRole('button', { name: 'Problems (1)' }).click()
  await expect(page.locator('[data-view^="app"]')).toBeVisible()
})

test('the files and a result leave the editor seven lines', async ({ page }) => {
  await visit(page, { speed: 1 })
  await replaceText(
    page,
    ['A', 'B', 'C'].map((name) => `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}}\n`).join('---\n'),
  )
  await page.locator('.editor-files-toggle').click()
  await apply(page)
  const expectRoom = async (): Promise<void> => {
    await expect(results(page)).toBeInViewport()
    await expect(page.locator('.file-tree')).toBeInViewport()
    await expect.poll(() => heightOf(page, '.editor-code')).toBeGreaterThanOrEqual(7 * 21)
  }
  await expectRoom()
  for (const size of halfScreens) {
    await page.setViewportSize(size)
    await page.getByRole('tab', { name: 'Manifests' }).click()
    await expectRoom()
  }
})

test('a step leaves the room to its picture, keeps a dragged size, and applies from any directory', async ({
  page,
}) => {
  await page.goto('?lesson=rolling-update&seed=1')
  await page.locator('.lesson-prediction button').first().click({ timeout: 90_000 })
  const dock = '.dock.is-bottom'
  await expect.poll(() => heightOf(page, dock)).toBeLessThan(200)

  await openTerminal(page)
  await run(page, 'cd /tmp')
  await page.getByRole('tab', { name: 'shop.yaml' }).click()
  await apply(page)
  await expect(page.locator('.command-status')).toContainText('deployment.apps/shop configured', { timeout: 60_000 })
  expect(await exec(page, 'test -f shop.yaml')).toBe(0)

  const { y = 0 } = (await page.locator(dock).boundingBox()) ?? {}
  await page.mouse.move(500, y - 1)
  await page.mouse.down()
  await page.mouse.move(500, y - 61, { steps: 3 })
  await page.mouse.up()
  await expect.poll(() => heightOf(page, dock)).toBeGreaterThan(240)
  await openPanel(page, 'Terminal')
  const dragged = await heightOf(page, dock)
  await page.setViewportSize({ width: 683, height: 650 })
  await page.reload()
  await expect(page.locator('.lesson')).toHaveAttribute('data-ready', 'true', { timeout: 90_000 })
  await expect.poll(() => heightOf(page, dock)).toBe(dragged)
  for (const part of ['#diagram', '.lesson-body', dock])
    await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 })
})
