import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { chooseMenuItem, clusterIsUp, exec, expect, openSessions, pods, replaceText, test, visit } from '../visit.ts'

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const shown = (page: Page) => page.locator('.editor-code')

async function nextVisit(page: Page): Promise<Page> {
  const next = await page.context().newPage()
  await page.close({ runBeforeUnload: true })
  await next.goto('./')
  await clusterIsUp(next)
  return next
}

test('a project is filtered once, is there on the next visit, and belongs to its cluster @always', async ({
  page: first,
}) => {
  await visit(first, { query: '&workers=1' })
  await button(first, 'Files').click()
  const chooser = first.waitForEvent('filechooser')
  await chooseMenuItem(first, 'More', /^Open file/)
  await (await chooser).setFiles({
    name: 'shop.zip',
    mimeType: 'application/zip',
    buffer: readFileSync('e2e/runs/shop.zip'),
  })
  await expect(first.getByRole('dialog').getByRole('checkbox', { checked: false })).toHaveCount(2)
  await first.getByRole('checkbox', { name: /^\.env/ }).check()
  await button(first, 'Copy 3 files').click()
  await expect(first.getByRole('treeitem', { name: 'shop', exact: true })).toBeVisible()
  expect(await exec(first, 'test ! -e shop/.private && chmod +x shop/app.yaml && kubectl create configmap mine')).toBe(
    0,
  )
  await button(first, 'Files').click()
  // From here on, no write to the database finishes.
  await first.evaluate(() => {
    IDBDatabase.prototype.transaction = () => ({ objectStore: () => ({ get: () => ({}) }) }) as never
  })
  await exec(first, 'touch last')
  await replaceText(first, '# one\n')
  await expect(shown(first)).toContainText('# one')

  const page = await nextVisit(first)
  expect(await exec(page, 'ls last shop/.env && grep -q one hello-web.yaml && kubectl get configmap mine')).toBe(0)
  await openSessions(page)
  await button(page, 'New cluster').click()
  await expect(page.getByRole('checkbox', { name: /^shop\/\.env/ })).not.toBeChecked()
  await page.getByRole('radio', { name: /^kind/ }).check()
  await button(page, 'Start cluster').click()
  await expect(page.locator('#diagram')).toContainText('kind-control-plane')
  expect(await exec(page, 'test -x shop/app.yaml -a ! -e shop/.env')).toBe(0)
  await expect(button(page, 'Undo')).toBeDisabled()
  await replaceText(page, '# two\n')
  await expect(shown(page)).toContainText('# two')
  await page.goBack()
  await expect(shown(page)).toContainText('# one')
  expect(await exec(page, 'grep -q one hello-web.yaml && rm shop/.env')).toBe(0)
  await chooseMenuItem(page, 'Share', 'Share this cluster')
  await page.getByText('Include the history', { exact: true }).click()
  const included = page.getByRole('region', { name: 'What is included' })
  await expect(included.getByRole('alert')).toContainText('shop/.env')
  await expect(included.getByRole('listitem')).toHaveText([
    'hello-web.yaml',
    'last',
    'shop/.env deleted',
    'shop/.gitignore',
    'shop/app.yaml',
  ])
})

test('a shared computer asks before it resumes, and forgets everything in every tab @always', async ({
  page: first,
  context,
}) => {
  await context.route('**/wheelhouse/', async (route) => {
    const response = await route.fetch()
    const body = (await response.text()).replace('</head>', '<meta name="wheelhouse-resume" content="ask">$&')
    await route.fulfill({ response, body })
  })
  await visit(first, { query: '&workers=1', speed: 1 })
  await exec(first, 'kubectl create configmap private')
  await openSessions(first)
  await expect(first.getByRole('dialog').getByRole('listitem')).toHaveText(/^private.*1 action · [\d.]+ KB/)
  const page = await context.newPage()
  await page.goto('./')
  await expect(page.locator('.session-notice')).toContainText('Continue “private”')
  await openSessions(page)
  await button(page, 'Erase my work').click()
  await Promise.all([first.waitForEvent('load'), page.waitForEvent('load'), button(page, 'Erase everything').click()])
  for (const tab of [first, page]) {
    await expect(pods(tab, 'shop-')).toHaveCount(3)
    expect(await tab.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain('private')
  }
  await openSessions(page)
  await expect(page.getByRole('dialog')).toContainText('No saved clusters yet.')
})
