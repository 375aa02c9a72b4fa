import { drawn } from '../drawn.ts'
import { apply, diagram, exec, expect, openExample, showDetails, test, visit } from '../visit.ts'

test('a Gateway shows its routes on the diagram and in the Service view @soak', async ({ page }) => {
  test.slow()
  await visit(page)
  for (const title of ['Gateway API, step 1', 'Gateway API, step 2']) {
    await openExample(page, title)
    await apply(page)
    await exec(page, 'sleep 5')
  }
  await diagram(page)
    .getByRole('button', { name: /^Gateway shop, HTTP :80$/ })
    .click({ timeout: 30_000 })
  await expect(diagram(page).locator(drawn.diagram.routeNames)).toContainText('shop.example / → stable 80%, canary 20%')
  await expect(diagram(page).locator(drawn.diagram.endpoint)).toHaveCount(4)
  await showDetails(page)
  await page.getByRole('button', { name: 'Service view' }).click()
  const view = page.locator('[data-view="service:canary"]')
  await expect(view.getByRole('button', { name: /^HTTPRoute/ })).toHaveAccessibleDescription('shop.example')
  await expect(view).toContainText(/reach Pod canary\S* \(path \/ X-Canary=yes, path \/ · 20%\)/)
  await expect(view).toContainText(/reach Pod stable\S* \(path \/ · 80%\)/)
})

test('a chart directory that is dropped on the page can be rendered in the terminal', async ({ page }) => {
  await visit(page, { speed: 1 })
  // Only the browser's own drag and drop has directory entries.
  const session = await page.context().newCDPSession(page)
  const data = { items: [], files: [`${process.cwd()}/e2e/fixtures/greeting`], dragOperationsMask: 1 }
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await session.send('Input.dispatchDragEvent', { type, x: 120, y: 300, data })
  await expect(page.getByText('helm install demo ~/greeting')).toBeVisible()
  await expect(page.locator('.editor-drop')).toHaveCount(0)
  expect(await exec(page, 'sleep 1; helm template demo ~/greeting | grep "name: demo"')).toBe(0)
})
