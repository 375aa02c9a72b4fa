// Letters that are typed while the terminal lacks the focus.
import type { Locator, Page } from '@playwright/test'
import { chooseFromPalette, diagram, exec, expect, openTerminal, pods, run, test, visit } from '../visit.ts'

const rows = (page: Page): Locator => page.locator('.xterm-rows')
const input = (page: Page): Locator => page.locator('.xterm textarea')

test('a command that is typed on the picture runs whole, and undoes nothing', { tag: '@always' }, async ({ page }) => {
  await visit(page)
  await exec(page, 'kubectl create deployment web --image=nginx')
  await pods(page, 'web-').click()
  await page.keyboard.type('kubectl get deployments.apps/web\n')
  await expect(rows(page)).toContainText(/\$ kubectl get deployments\.apps\/web.*web +1\/1/s, { timeout: 30_000 })

  await page.getByRole('button', { name: /^Undo/ }).focus()
  await page.keyboard.type('echo $((6 * 7))th\n')
  await expect(rows(page)).toContainText('42th', { timeout: 30_000 })
  await chooseFromPalette(page, 'Stage mode')
  await diagram(page).press('u')
  await expect(page.getByRole('banner')).toBeHidden()
  expect(await exec(page, 'kubectl get deployment web')).toBe(0)
})

test('a path that is typed on the picture runs, and a slash alone searches', async ({ page }) => {
  await visit(page, { speed: 1 })
  await exec(page, `echo 'echo "got $1"' > deploy.sh; chmod +x deploy.sh`)
  for (const [at, path] of ['./deploy.sh', '~/deploy.sh'].entries()) {
    await diagram(page).focus()
    await page.keyboard.type(`${path} --now${at}\n`)
    await expect(rows(page)).toContainText(`got --now${at}`, { timeout: 30_000 })
  }
  await diagram(page).press('/')
  await expect(page.getByRole('dialog')).toBeVisible()
})

test("a letter only moves the focus, unless it is Latin and at a shell's prompt", async ({ page }) => {
  await visit(page, { speed: 1 })
  await openTerminal(page)
  await diagram(page).focus()
  await diagram(page).dispatchEvent('keydown', { key: 'ㅏ', code: 'KeyK' })
  await expect(input(page)).toBeFocused()
  await page.keyboard.type('read -p "Name: " name; echo "[$name]"\n')
  await expect(rows(page)).toContainText(/\$ read -p.*\]"\s*Name:/s)
  await diagram(page).press('x')
  await expect(input(page)).toBeFocused()
  await run(page, 'tide')
  await expect(rows(page)).toContainText('[tide]')

  await page.keyboard.type('echo ebb > a.txt; vi a.txt\n')
  const text = page.locator('.terminal-editor .cm-content')
  await expect(text).toBeFocused({ timeout: 30_000 })
  await text.blur()
  await page.keyboard.press('x')
  await expect(text).toBeFocused()
  await page.keyboard.type(':wq\n')
  await expect(input(page)).toBeFocused()
  await run(page, 'echo "[$(cat a.txt)]"')
  await expect(rows(page)).toContainText('[ebb]')
})

test("a command that is typed on a lesson's text runs", async ({ page }) => {
  await page.goto('./?lesson=first-pod&step=1')
  await expect(page.locator('.lesson')).toHaveAttribute('data-ready', 'true', { timeout: 90_000 })
  await page
    .locator('.lesson p')
    .first()
    .click({ position: { x: 2, y: 2 } })
  await page.keyboard.type('echo $((6 * 7))th\n')
  await expect(rows(page)).toContainText('42th', { timeout: 30_000 })
})
