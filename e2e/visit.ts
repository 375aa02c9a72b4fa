// Shared end-to-end helpers: opening the page as a visitor, and common user actions. Every test fails if any of its tabs
// throws, logs an error or violates the Content-Security-Policy.
import type { Locator, Page } from '@playwright/test'
import { drawn } from './drawn.ts'
import { expect, test } from './fixtures/test.ts'

export { expect, test }

export type Visit = {
  readonly seed?: number
  readonly language?: 'en' | 'ko'
  readonly theme?: 'light' | 'dark'
  readonly query?: string
  /** Virtual seconds per real second: tests run faster than reading speed. */
  readonly speed?: number
  /** No cluster comes up. */
  readonly isBare?: boolean
}

/** Opens the page and waits until the cluster is up and its clock is running. */
export async function visit(
  page: Page,
  { seed = 1, language = 'en', theme = 'dark', query = '', speed = 10, isBare = false }: Visit = {},
) {
  await page.addInitScript(
    (preferences) => {
      // A blank page has no storage.
      if (location.href === 'about:blank') return
      if (localStorage.getItem('wheelhouse.preferences') === null)
        localStorage.setItem('wheelhouse.preferences', JSON.stringify(preferences))
      // Skip the first-visit tour unless the test requests it.
      localStorage.setItem('wheelhouse.toured', '1')
      // A returning user, whose panels have their tabs. layout.spec.ts opens them from the menu.
      const opened = ['inspector', 'objects', 'chaos', 'trace', 'why']
      // In a tall window, that user has moved the terminal below the diagram. dock-place.spec.ts tests the default.
      const dockPlace = innerHeight >= 800 ? 'below' : undefined
      if (localStorage.getItem('wheelhouse.workspace') === null)
        localStorage.setItem('wheelhouse.workspace', JSON.stringify({ opened, dockPlace, isDiagramPinned: true }))
    },
    { language, theme, motion: 'system' },
  )
  await page.goto(`?seed=${seed}${query}`)
  await (isBare ? expect(diagram(page)).toContainText('control-plane', { timeout: 60_000 }) : clusterIsUp(page))
  await page.evaluate((value) => window.wheelhouse.setSpeed(value), speed)
}

/** Chooses a speed from the menu. */
export async function setSpeed(page: Page, speed: number) {
  const button = page.locator('.transport-speed')
  await button.click()
  await page.getByRole('menuitemradio', { name: new RegExp(`^${speed}(×|배)`) }).click()
  await expect(button).toHaveText(new RegExp(`^${speed}\\D`))
}

/** Opens the menu of a button and chooses one of its items. */
export async function chooseMenuItem(page: Page, menu: string | RegExp, item: string | RegExp) {
  await page.getByRole('button', { name: menu, exact: true }).and(page.locator('[aria-haspopup="menu"]')).click()
  const role = (name: 'menuitem' | 'menuitemradio' | 'menuitemcheckbox') =>
    page.getByRole(name, { name: item, exact: true })
  await role('menuitem').or(role('menuitemradio')).or(role('menuitemcheckbox')).click()
}

/** Chooses from the menu beside the clock. */
export function chooseTimeItem(page: Page, item: string) {
  return chooseMenuItem(page, /^Speed and time/, item)
}

export async function chooseFromPalette(page: Page, label: string) {
  // The terminal and the editor keep this key for themselves.
  await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur())
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('dialog').getByRole('combobox').fill(label)
  await page.getByRole('option', { name: label }).first().click()
}

export function openSessions(page: Page) {
  return chooseMenuItem(page, 'Menu', 'Clusters')
}

export async function startNewCluster(page: Page) {
  await chooseFromPalette(page, 'New cluster')
  await page.getByRole('button', { name: 'Start cluster' }).click()
}

export async function clusterIsUp(page: Page) {
  // The first frame shows a running cluster. On a narrow screen, only part of it is visible.
  await expect(diagram(page).locator(drawn.running)).not.toHaveCount(0, {
    timeout: 60_000,
  })
}

export function diagram(page: Page): Locator {
  return page.locator('#diagram')
}

/** Pods on the diagram with the given name prefix and status (a STATUS column value). */
export function pods(page: Page, name: string, status = 'Running'): Locator {
  return diagram(page).locator(drawn.pod({ name, status }))
}

export async function openPanel(
  page: Page,
  name: 'Manifests' | 'Inspector' | 'Objects' | 'Chaos' | 'Terminal' | 'Trace',
) {
  await expect(page.getByRole('tab').first()).toBeVisible()
  const tab = page.getByRole('tab', { name, exact: true })
  // The editor is on screen without a tab, except in a lesson and on a phone.
  const isShown = name === 'Manifests' && (await page.getByRole('region', { name, exact: true }).isVisible())
  if (name === 'Terminal' || name === 'Trace' || (await tab.isVisible())) await tab.click()
  else if (!isShown) await chooseFromPalette(page, `Show ${name}`)
}

export function actionBar(page: Page): Locator {
  return page.locator('.action-bar')
}

/** Presses a button in the dialog of a warning. The bar has only those that fit. */
export async function answerWarning(page: Page, name: string | RegExp): Promise<void> {
  const warning = page.getByRole('alert').filter({ has: page.locator('button', { hasText: name }) })
  await warning.getByRole('button', { name: 'Read in full' }).first().click()
  await page.getByRole('dialog').getByRole('button', { name }).click()
}

/** Opens the Inspector for the selection, unless it is open. */
export async function showDetails(page: Page): Promise<void> {
  const details = actionBar(page).locator('.bar-details')
  if ((await details.getAttribute('aria-pressed')) === 'false') await details.click()
}

/** Opens an example by its title. */
export async function openExample(page: Page, title: string) {
  await openPanel(page, 'Manifests')
  await chooseMenuItem(page, 'Add', 'Browse the examples')
  await page.getByRole('dialog').getByRole('button').filter({ hasText: title }).first().click()
  await expect(page.getByRole('dialog')).toHaveCount(0)
}

export async function apply(page: Page) {
  await page.getByRole('button', { name: 'Apply', exact: true }).click()
}

/** Opens the list of a successful Apply's objects. */
export async function listResults(page: Page): Promise<void> {
  await page.locator('.editor-outcome button').click()
}

export function results(page: Page): Locator {
  return page.getByRole('region', { name: /^Result of/ })
}

/**
 * Waits for Monaco to load, then focuses and returns its text area. The middle of a text that `mayBeScrolled` can be out of view,
 * so the click then goes to the middle of the editor.
 */
export async function editor(page: Page, { mayBeScrolled = false } = {}): Promise<Locator> {
  const preview = page.locator('.editor-preview')
  // Hovering is enough to load it.
  await page.locator('.editor-code').hover()
  await expect(page.locator('.editor-host .monaco-editor')).toBeVisible({ timeout: 30_000 })
  await expect(preview).toHaveCount(0)
  const lines = page.locator('.editor-host .view-lines')
  await (mayBeScrolled ? page.locator('.editor-host .editor-scrollable') : lines).click()
  return lines
}

/** Replaces the text of the open file by pasting over it. */
export async function replaceText(page: Page, text: string) {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await editor(page)
  await page.keyboard.press('ControlOrMeta+a')
  await page.evaluate((value) => navigator.clipboard.writeText(value), text)
  await page.keyboard.press('ControlOrMeta+v')
}

/** Opens the terminal, ready for input. */
export async function openTerminal(page: Page): Promise<Locator> {
  await openPanel(page, 'Terminal')
  const rows = page.locator('.xterm-rows')
  await expect(rows).toContainText('user@laptop:~$', { timeout: 20_000 })
  await page.locator('.terminal-host').click()
  return rows
}

/** Types a line and waits for the next prompt. */
export async function run(page: Page, line: string) {
  await page.keyboard.type(line)
  await page.keyboard.press('Enter')
  await expect(page.locator('.terminal-panel')).toHaveAttribute('data-running', '', { timeout: 20_000 })
}

/** Runs a command as if it had been typed, regardless of what the page shows. */
export function exec(page: Page, line: string): Promise<number> {
  return page.evaluate((text) => window.wheelhouse.exec(text), line)
}

/** Creates a Deployment with two pods and a Service, and inspects the Service. */
export async function inspectNewService(page: Page) {
  await exec(page, 'kubectl create deployment web --image=nginx --replicas=2')
  await exec(page, 'kubectl expose deployment web --port=80')
  await expect(pods(page, 'web-')).toHaveCount(2)
  await diagram(page)
    .getByRole('button', { name: /^Service web/ })
    .click()
  await showDetails(page)
}

/** The share link for this page's run, with its history. */
export async function linkOf(page: Page): Promise<string> {
  await chooseMenuItem(page, 'Share', 'Share this cluster')
  await page.getByText('Include the history', { exact: true }).click()
  const link = await page.getByLabel('Link to this cluster').inputValue()
  await page.keyboard.press('Escape')
  return link
}
