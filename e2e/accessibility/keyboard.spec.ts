import { actionBar, expect, pods, replaceText, test, visit } from '../visit.ts'

test('the main workflow works without a mouse: palette, example, apply, pod, help', async ({ page }) => {
  await visit(page)
  await page.keyboard.press('ControlOrMeta+k')
  await expect(page.getByRole('combobox')).toBeFocused()
  await page.keyboard.type('hello')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('list', { name: 'Open files' }).getByText('hello-web.yaml')).toHaveAttribute(
    'aria-current',
    'true',
  )
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(pods(page, 'hello-web-')).toHaveCount(3, { timeout: 30_000 })

  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('pod hello-web')
  await page.keyboard.press('Enter')
  await expect(actionBar(page)).toContainText('hello-web-')
  await actionBar(page).getByRole('button', { name: 'Details' }).press('Enter')
  await expect(page.getByRole('tabpanel', { name: 'Inspector' })).toContainText('hello-web-')

  await page.keyboard.press('?')
  await expect(page.getByRole('dialog', { name: 'Help' })).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('dialog')).toHaveCount(0)
})

test('the editor and the terminal do not trap keyboard focus', async ({ page }) => {
  await visit(page, { speed: 1 })
  await page.locator('.editor-preview').focus()
  await expect(page.locator('.editor-host .monaco-editor.focused')).toBeVisible({ timeout: 30_000 })
  await page.keyboard.press('Control+m')
  await page.keyboard.press('Tab')
  await expect(page.locator('.editor-host .monaco-editor.focused')).toHaveCount(0)

  await page.getByRole('tab', { name: 'Terminal' }).click()
  await expect(page.locator('.xterm-rows')).toContainText('user@laptop:~$')
  await expect(page.locator('.terminal-host :focus')).toHaveCount(1)
  await page.keyboard.press('Tab')
  await expect(page.locator('.terminal-host :focus')).toHaveCount(0)
  await page.locator('.terminal-host').click()
  await page.keyboard.type('kubectl')
  await page.keyboard.press('Shift+Tab')
  await expect(page.locator('.terminal-host :focus')).toHaveCount(0)
})

test('tabbing through the editor leaves its text alone, and Tab indents after another key', async ({ page }) => {
  await visit(page, { speed: 1 })
  await replaceText(page, '  a: b')
  const [focused, line] = [page.locator('.editor-host:focus-within'), page.locator('.view-line')]
  await page.keyboard.press('Escape')
  for (const [key, count] of [
    ['Shift+Tab', 0],
    ['Tab', 1],
    ['Shift+Tab', 0],
    ['Tab', 1],
  ] as const) {
    await page.keyboard.press(key)
    await expect(focused).toHaveCount(count)
  }
  for (const key of ['Home', 'Tab']) await page.keyboard.press(key)
  await expect.poll(() => line.textContent()).toMatch(/^\s{4}a:/)

  // A screen reader moves the focus without a key that the page sees.
  const input = await page.locator(':focus').elementHandle()
  await page.getByRole('button', { name: 'Ask', exact: true }).press('ArrowDown')
  await input?.focus()
  await expect(focused).toHaveCount(1)
  await page.keyboard.press('Tab')
  await expect(focused).toHaveCount(0)
  expect(await line.textContent()).toMatch(/^\s{4}a:/)
})

test('every control in the tab order has a focus indicator', async ({ page }) => {
  await visit(page, { speed: 1 })
  for (let i = 0; i < 30; i++) {
    await page.keyboard.press('Tab')
    const shown = await page.evaluate(() => {
      const element = document.activeElement
      if (element === null || element === document.body) return true
      const outlineOf = (node: Element) => {
        const style = getComputedStyle(node)
        return (
          (style.outlineStyle !== 'none' && Number.parseFloat(style.outlineWidth) > 0) || style.boxShadow !== 'none'
        )
      }
      // The editor, the diagram and switches show the focus around or beside the focused element itself.
      const around = [
        element,
        element.parentElement,
        element.nextElementSibling,
        element.closest('.editor-host, .terminal-body, #diagram'),
      ]
      return (
        around.some((node) => node !== null && node !== undefined && outlineOf(node)) || element.outerHTML.slice(0, 200)
      )
    })
    expect(shown).toBe(true)
  }
})
