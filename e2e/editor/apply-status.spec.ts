import {
  actionBar,
  apply,
  editor,
  exec,
  expect,
  pods,
  replaceText,
  results,
  showDetails,
  test,
  visit,
} from '../visit.ts'

const secret = (value: string): string =>
  `apiVersion: v1\nkind: Secret\nmetadata:\n  name: pw\ndata:\n  password: ${value}\n`

test('the status beside Apply follows edits, Apply and Undo', async ({ page }) => {
  const status = page.locator('.editor-status')
  await visit(page)
  const before = await page.locator('.editor-preview code', { hasText: 'replicas' }).boundingBox()
  await editor(page)
  await expect(page.locator('.codelens-decoration').first()).toContainText('new object')
  // Monaco replaces a line's element as it renders, so the line is found and measured in one call.
  const top = await page
    .locator('.editor-host .view-lines')
    .evaluate(
      ({ children }) => [...children].find((line) => line.textContent?.includes('replicas'))?.getBoundingClientRect().y,
    )
  expect(top).toBe(before?.y)
  await expect(status).toHaveText('Not applied: 2 new')

  await replaceText(page, secret('hunter!'))
  await expect(status).toContainText('Apply will be rejected: data.password')
  await apply(page)
  await expect(results(page)).toContainText('illegal base64')
  await page.getByRole('button', { name: '1 error' }).click()
  await expect(page.getByRole('list', { name: 'Errors and warnings' })).toContainText('line 6')

  await replaceText(page, secret('YQ=='))
  await apply(page)
  await expect(status).toHaveText('Same as in the cluster', { timeout: 30_000 })
  await page.getByRole('button', { name: /^Undo/ }).click()
  await expect(status).toHaveText('Not applied: new object', { timeout: 30_000 })

  await page.locator('.view-line', { hasText: 'kind:' }).click()
  for (const key of ['End', 'Shift+ArrowLeft', 'Backspace']) await page.keyboard.press(key)
  await expect(status).toHaveText('Not compared with the cluster')
  await expect(page.locator('.suggest-widget.visible')).toHaveCount(0)
  await page.keyboard.type('t')
  await expect(page.locator('.suggest-widget.visible')).toContainText('Secret')

  await page.keyboard.press('Escape')
  await page.locator('.view-line', { hasText: 'name:' }).click()
  for (const key of ['End', 'Home', 'Backspace', 'Space', 'Space']) await page.keyboard.press(key)
  await expect(status).toHaveText('Not applied: new object', { timeout: 30_000 })
  await expect(page.locator('.suggest-widget.visible')).toHaveCount(0)
})

test('Details and the buttons stay in place, and the past has no result of Apply', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await visit(page)
  await exec(page, `kubectl run web --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`)
  await pods(page, 'web', '').first().click()
  await showDetails(page)
  const remove = actionBar(page).getByRole('button', { name: 'Delete' })
  const before = await remove.boundingBox()
  await exec(page, 'kubectl label node worker-1 disk=ssd')
  await expect(actionBar(page)).toContainText('Ready')
  expect(await remove.boundingBox()).toEqual(before)

  await replaceText(page, secret('hunter!'))
  await apply(page)
  await expect(results(page)).toContainText('illegal base64')
  await expect(actionBar(page).getByRole('button', { name: 'Details' })).toHaveAttribute('aria-pressed', 'true')

  await replaceText(page, secret('YQ=='))
  await apply(page)
  await expect(results(page)).toHaveText('1 created')
  await page.getByRole('slider', { name: 'Playback position' }).press('Home')
  await expect(actionBar(page)).toContainText('Absent at this time')
  await expect(results(page)).toHaveCount(0)
})

test('a paste during Add is kept, wherever the focus is', { tag: '@isolated' }, async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await visit(page, { speed: 1 })
  await expect(page.locator('.editor-code')).toBeVisible()
  let finishLoading = (): void => undefined
  const loading = new Promise<void>((resolve) => (finishLoading = resolve))
  await page.route(/serve-request/, (route) => loading.then(() => route.continue()))
  await page.evaluate((text) => navigator.clipboard.writeText(text), secret('YQ=='))
  const add = page.getByRole('button', { name: 'Add', exact: true }).first()
  await add.click()
  await page.getByRole('menuitem', { name: /^Namespace/ }).click()
  await add.press('ControlOrMeta+v')
  finishLoading()
  await expect(page.getByRole('button', { name: 'Apply', exact: true })).toBeEnabled({ timeout: 30_000 })
  await expect(page.locator('.view-lines')).toContainText('password')
})

test('text typed while Monaco loads is kept with its cursor, and can be undone', { tag: '@always' }, async ({
  page,
}) => {
  let release = (): void => undefined
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  await page.route(/\/code-editor-.*\.js$/, (route) => released.then(() => route.continue()))
  await visit(page, { speed: 1 })
  const line = page.locator('.editor-preview code', { hasText: 'replicas' })
  await line.locator('.is-number').dblclick({ position: { x: 12, y: 8 } })
  await page.keyboard.type('1')
  await expect(line).toContainText('replicas: 1')
  release()
  await expect(page.locator('.editor-preview')).toHaveCount(0, { timeout: 60_000 })
  await page.keyboard.type('2')
  await expect(page.locator('.editor-host')).toContainText('replicas: 12')
  await page.keyboard.press('ControlOrMeta+z')
  await page.keyboard.press('ControlOrMeta+z')
  await expect(page.locator('.editor-host')).toContainText('replicas: 3')
  // The schema loads after the editor.
  await expect(async () => {
    await page.mouse.move(0, 0)
    await page.locator('.editor-host .view-lines').getByText('replicas', { exact: true }).hover()
    await expect(page.locator('.monaco-hover:visible')).toContainText(/desired pods/i, { timeout: 3000 })
  }).toPass({ timeout: 30_000 })
})

test('Apply says when it has continued where kubectl stops', async ({ page }) => {
  const broken = 'apiVersion: v1\nkind: ConfigMap\n  bad: x\n'
  await visit(page, { speed: 1 })
  await replaceText(page, `${broken}---\n${secret('YQ==')}`)
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.locator('.editor-results')).toContainText(/1 created.*In a terminal, kubectl stops there/)
  await page.screenshot({ path: test.info().outputPath('continued.png') })
  await replaceText(page, `${secret('YQ==')}---\n${broken}`)
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.locator('.editor-results')).toContainText('1 unchanged')
  await expect(page.locator('.editor-results')).not.toContainText('kubectl stops')
})
