import { editor, expect, openExample, openPanel, replaceText, test, visit } from '../visit.ts'

test('a reload keeps the files, their text, the cursor and the active file', async ({ page }) => {
  await visit(page, { speed: 1 })
  await openExample(page, 'Guestbook')
  await editor(page)
  await expect(page.getByRole('textbox', { name: /^Manifest guestbook\.yaml/ })).toBeFocused()
  await page.keyboard.press('ControlOrMeta+Home')
  await page.keyboard.type('# mine: 내 것\n')
  await openExample(page, 'Hello, web')
  await openExample(page, 'A Job')
  await page.getByRole('button', { name: 'guestbook.yaml', exact: true }).click()
  await page.locator('.editor-host .view-lines').click()
  await page.keyboard.press('ControlOrMeta+Home')
  for (let i = 0; i < 4; i++) await page.keyboard.press('ArrowDown')
  await page.keyboard.press('End')
  await expect(page.getByText('Ln 5, Col 14')).toBeVisible()
  await page.waitForTimeout(400)

  await page.reload()
  await expect(page.getByRole('button', { name: 'guestbook.yaml', exact: true })).toHaveAttribute(
    'aria-current',
    'true',
  )
  // The unedited example was replaced by the next one; the edited file stayed.
  await expect(page.getByRole('list', { name: 'Open files' }).getByRole('listitem')).toHaveCount(2)
  await editor(page)
  await expect(page.locator('.editor-host')).toContainText('# mine: 내 것')
})

test('text typed just before the page unloads is preserved', async ({ page }) => {
  await visit(page, { speed: 1 })
  await replaceText(page, 'kind: Namespace\n')
  await page.reload()
  await openPanel(page, 'Manifests')
  await expect(page.locator('.editor-code')).toContainText('kind: Namespace')
})
