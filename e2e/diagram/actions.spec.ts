import type { Page } from '@playwright/test'
import { violationsOf } from '../axe.ts'
import { drawn } from '../drawn.ts'
import { actionBar, apply, diagram, exec, expect, openTerminal, pods, replaceText, test, visit } from '../visit.ts'

const failure = (page: Page) =>
  actionBar(page)
    .locator('.bar-result')
    .getByRole('button', { name: /^Failed/ })
const press = (page: Page, name: string) => actionBar(page).getByRole('button', { name, exact: true }).click()
const deployment = (page: Page) => diagram(page).getByRole('button', { name: /^Deployment web/ })
const worker = (page: Page) => page.locator(drawn.machineButton('worker-1'))

async function deploy(page: Page): Promise<void> {
  await visit(page)
  await exec(page, 'kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80')
  await expect(pods(page, 'web-')).toHaveCount(1)
}

test('quick presses add up, can be undone, and leave the terminal as it is', async ({ page }) => {
  await deploy(page)
  await deployment(page).click()
  await actionBar(page).getByRole('button', { name: 'Scale up' }).click({ clickCount: 5 })
  await expect(pods(page, 'web-')).toHaveCount(6)
  await press(page, 'Scale up')
  await expect(pods(page, 'web-')).toHaveCount(7)
  await page
    .getByRole('banner')
    .getByRole('button', { name: /^Undo: .*--replicas=7/ })
    .click()
  await expect(pods(page, 'web-')).toHaveCount(6)
  await page.keyboard.press('Escape')

  const rows = await openTerminal(page)
  const scaleDownTo = async (count: number): Promise<void> => {
    await deployment(page).click()
    await press(page, 'Scale down')
    await expect(pods(page, 'web-')).toHaveCount(count)
    await page.keyboard.press('Escape')
    await page.locator('.terminal-host').click()
  }
  await page.keyboard.type('echo half-$((1+')
  await scaleDownTo(5)
  await page.keyboard.type('1))\n')
  await expect(rows).toContainText('half-2')
  await expect(page.locator('.terminal-panel')).toHaveAttribute('data-running', '')
  for (const key of ['Control+l', 'ArrowUp', 'ArrowUp']) await page.keyboard.press(key)
  await expect(rows).not.toContainText('half-2')
  await expect(rows).toContainText('--replicas=5')
  await page.keyboard.press('Control+u')
  await page.keyboard.type('ssh worker-1\n')
  await expect(rows).toContainText('@worker-1:')
  await scaleDownTo(4)
  await page.keyboard.type('sleep 9999\n')
  await scaleDownTo(3)
})

test('the keyboard opens the menu and the palette, and a rejection appears in the bar', async ({ page }) => {
  await deploy(page)
  await worker(page).press('Alt+Enter')
  await page.getByRole('menuitem', { name: /^Taint/ }).press('Enter')
  await expect(actionBar(page).getByRole('textbox')).toBeFocused()
  await page.keyboard.type('hut=t:Never\n')
  await expect(failure(page).locator('.receipt-summary')).toContainText('Never')
  expect(await violationsOf(page)).toEqual([])
  await press(page, 'More actions')
  await page.getByRole('menuitem', { name: /^Taint/ }).press('Enter')
  await expect(actionBar(page).getByRole('textbox')).toHaveValue('hut=t:Never')
  await page.keyboard.press('Escape')
  for (const key of ['Tab', 'Space']) await page.keyboard.press(key)
  await expect(actionBar(page).getByRole('button', { name: 'Uncordon' })).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(actionBar(page)).toContainText('Select anything')
  await expect(diagram(page).getByRole('application')).toBeFocused()

  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('combobox').fill('open in browser web')
  await page.getByRole('option', { name: /^Open in Browser Service/ }).click()
  await expect(page.frameLocator('iframe').getByRole('heading')).toContainText('Welcome to nginx')
  await page.getByRole('tab', { name: 'Terminal', exact: true }).click()
  await expect(page.getByRole('tab', { name: '1: laptop' })).toHaveAttribute('aria-selected', 'true')
})

test('a long failure can be read in full in a short window', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await visit(page)
  await exec(page, `kubectl run bare --image=nginx --overrides='{"spec":{"nodeName":"worker-1"}}'`)
  await expect(pods(page, 'bare')).toHaveCount(1)
  await worker(page).press('Alt+Enter')
  await page.getByRole('menuitem', { name: /^Drain/ }).press('Enter')
  await failure(page).click()
  const dialog = page.getByRole('dialog', { name: 'Drain' })
  await expect(dialog.locator('pre')).toContainText('default/bare')
  await expect(dialog.locator('pre')).toBeInViewport({ ratio: 0.99 })
  await expect(dialog).toBeInViewport({ ratio: 0.99 })
})

test('Edit YAML opens a live object, and the marks of Apply go when they are outdated', async ({ page }) => {
  await deploy(page)
  await deployment(page).click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Edit YAML' }).click()
  const replicas = page.locator('.view-line', { hasText: 'replicas: 1' })
  await replicas.click({ position: { x: 4, y: 8 } })
  await expect(page.locator('.editor-host')).not.toContainText(/resourceVersion|uid:|status:/)
  for (const key of ['End', 'Backspace', '2', 'ControlOrMeta+Enter']) await page.keyboard.press(key)
  await expect(pods(page, 'web-')).toHaveCount(2)
  const marks = page.locator('.editor-result-bar')
  await expect(marks).toHaveCount(1)
  await exec(page, 'kubectl delete deployment web')
  await expect(marks).toHaveCount(0)
  await apply(page)
  await expect(marks).toHaveCount(1)
  await replaceText(page, 'kind: Pod')
  await expect(marks).toHaveCount(0)
})

test.describe('on a phone', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 750 } })

  test('a long press opens the menu', async ({ page, context }) => {
    await deploy(page)
    const { x = 0, y = 0 } = (await worker(page).boundingBox()) ?? {}
    const session = await context.newCDPSession(page)
    await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: x + 15, y: y + 6 }] })
    const cordon = page.getByRole('menuitem', { name: /^Cordon/ })
    await expect(cordon).toContainText('kubectl cordon worker-1')
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
    await cordon.tap()
    await expect(actionBar(page).getByRole('button', { name: 'Uncordon' })).toBeVisible()
  })
})

test('an exam has no diagram, Inspector or palette to act from', { tag: '@always' }, async ({ page }) => {
  await page.goto('?exam=5&format=cka-short')
  await page.getByRole('button', { name: 'Start the exam' }).click()
  await expect(page.getByRole('heading', { name: /^Task 1/ })).toBeVisible({ timeout: 90_000 })
  await expect(diagram(page)).toHaveCount(0)
  await page.getByRole('heading', { name: /^Task 1/ }).click()
  await page.keyboard.press('ControlOrMeta+k')
  await openTerminal(page)
  await expect(page.getByRole('dialog').or(page.getByRole('tab', { name: 'Inspector' }))).toHaveCount(0)
})
