import { apply, chooseMenuItem, expect, openExample, pods, test, visit } from '../visit.ts'

test('a link opens the same cluster in another browser, with the file, the view and a task', {
  tag: '@always',
}, async ({ page, browser }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await visit(page, { seed: 11 })
  await openExample(page, 'Hello, web')
  await apply(page)
  await expect(pods(page, 'hello-web-')).toHaveCount(3, { timeout: 30_000 })
  const names = await pods(page, 'hello-web-').evaluateAll((cards) =>
    cards.map((card) => card.getAttribute('aria-label')),
  )
  await chooseMenuItem(page, 'Share', 'Share this cluster')
  const dialog = page.getByRole('dialog', { name: 'Share this cluster' })
  await expect(dialog.getByRole('img', { name: 'QR code of this cluster' })).toBeVisible({ timeout: 60_000 })
  await expect(dialog).toContainText(/\d objects? · .* of 32.0 KB/)
  const address = dialog.getByLabel('Link to this cluster')
  const plain = await address.inputValue()
  await dialog.getByText('Make it an exercise').click()
  await dialog.getByLabel('Task').fill('Scale <b>it</b>')
  for (const name of ['Embed', 'Link']) await dialog.getByRole('tab', { name }).click()
  // An open manifest is mostly the answer.
  await dialog.getByText('Files: 0 of 1').click()
  await dialog.getByRole('checkbox', { name: 'hello-web.yaml' }).check()
  await expect(address).not.toHaveValue(plain, { timeout: 60_000 })
  await dialog.getByRole('button', { name: 'Copy link' }).click()
  await expect(dialog.getByRole('button', { name: 'Copied' })).toBeVisible()
  const link = await page.evaluate(() => navigator.clipboard.readText())
  expect(link).toMatch(/#w1:[\w-]+$/)
  expect(link.length).toBeLessThan(32_768)

  const other = await browser.newContext({ locale: 'en-US' })
  const theirs = await other.newPage()
  await theirs.goto(link)
  await expect(theirs.locator('.exercise-notice')).toHaveText('Task: Scale <b>it</b>', { timeout: 60_000 })
  const theirNames = () =>
    pods(theirs, 'hello-web-').evaluateAll((cards) => cards.map((card) => card.getAttribute('aria-label')))
  await expect.poll(theirNames, { timeout: 60_000 }).toEqual(names)
  await expect(theirs.getByRole('banner')).toContainText('seed 11')
  await expect(theirs.locator('.editor-code')).toContainText('hello-web')
  await expect(theirs.locator('.session-notice')).toHaveCount(0)
  await other.close()
})
