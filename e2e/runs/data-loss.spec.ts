import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import {
  answerWarning,
  chooseFromPalette,
  chooseMenuItem,
  clusterIsUp,
  diagram,
  exec,
  expect,
  openSessions,
  pods,
  startNewCluster,
  test,
  visit,
} from '../visit.ts'

/** Gives the worker a bug: it fails on any message that mentions `poison`, be it the input or a run to replay. */
async function poisonWorker(page: Page) {
  await page.route(/cluster\.worker-.*\.js$/, async (route) => {
    const response = await route.fetch()
    const bug = `
      addEventListener('message', ({ ports: [port] }) => port.addEventListener('message', ({ data }) => {
        if (JSON.stringify(data).includes('poison')) throw new Error("a bug")
      }));`
    await route.fulfill({ response, body: bug + (await response.text()) })
  })
}

async function savedLines(page: Page) {
  const download = page.waitForEvent('download')
  await answerWarning(page, 'Save as a file')
  const { recording } = JSON.parse(readFileSync(await (await download).path(), 'utf8'))
  return recording.inputs.flatMap(({ type, line }: { type: string; line: string }) => (type === 'save' ? [] : line))
}

const create = 'kubectl run web --image=nginx'

test('an input that crashes the worker can be saved and dropped, also after a reload', { tag: '@isolated' }, async ({
  page,
}) => {
  await poisonWorker(page)
  await visit(page)
  await exec(page, create)
  await expect(exec(page, 'sleep 100 # poison')).rejects.toThrow('The simulation stopped')
  await expect(page.getByRole('alert')).toContainText('Last input: sleep 100 # poison')
  expect(await savedLines(page)).toEqual([create, 'sleep 100 # poison'])
  await page.reload()
  await page.getByRole('button', { name: 'Reopen without the last input' }).click()
  await page.evaluate(() => window.wheelhouse.setSpeed(10))
  await expect(pods(page, 'web')).toHaveCount(1)
  expect(await exec(page, 'kubectl get pod web')).toBe(0)
})

test('a displaced Redo is recovered in a duplicated tab, which reports no crash', { tag: '@always' }, async ({
  page,
}) => {
  await visit(page, { speed: 1 })
  await exec(page, 'touch first')
  await page.getByRole('button', { name: 'Undo: touch first' }).click()
  await exec(page, 'touch second')
  await expect(page.getByText('What you undid is kept')).toBeVisible()
  await page.getByRole('button', { name: 'Undo: touch second' }).click()
  await exec(page, 'ls')
  const [copy] = await Promise.all([page.waitForEvent('popup'), page.evaluate(() => void open(location.href))])
  await expect(copy.getByRole('button', { name: 'Redo: touch second' })).toBeVisible()
  await page.close()
  await chooseFromPalette(copy, 'Recover undone changes')
  await expect(copy.getByRole('button', { name: 'Undo: touch first' })).toBeVisible()
  await copy.getByRole('button', { name: 'Switch back' }).click()
  await expect(copy.getByRole('button', { name: 'Redo: touch second' })).toBeVisible()
})

test('one tab writes a cluster, and the other can take it back or open a copy', { tag: '@isolated' }, async ({
  page,
  context,
}) => {
  await visit(page, { query: '&workers=1', speed: 1 })
  await exec(page, 'touch shared')
  const other = await context.newPage()
  await other.goto('./')
  await clusterIsUp(other)
  expect(await exec(other, 'ls shared && touch later')).toBe(0)
  await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: 'Continue in this tab' }).click()])
  await other.getByRole('button', { name: 'Open a copy' }).click()
  await clusterIsUp(page)
  expect(await exec(other, 'touch two')).toBe(0)
  expect(await exec(page, 'ls later && touch one')).toBe(0)
  await openSessions(other)
  await expect(other.getByRole('dialog')).toContainText('later, shared, two')
  await openSessions(page)
  await expect(page.getByRole('dialog').getByRole('listitem')).toHaveText([
    /^later, one, shared/,
    /^later, shared, two/,
  ])
})

test('storage is made persistent by a change, and a warning stays while it is full', { tag: '@isolated' }, async ({
  page,
  context,
}) => {
  await page.addInitScript(() => {
    navigator.storage.persist = async () => document.body.toggleAttribute('data-persistent', true)
  })
  await visit(page, { speed: 1 })
  await expect(page.locator('body')).not.toHaveAttribute('data-persistent')
  const devtools = await context.newCDPSession(page)
  const { origin } = new URL(page.url())
  await devtools.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 1 })
  await exec(page, create)
  await expect(page.getByRole('alert')).toContainText('Browser storage is full')
  expect(await savedLines(page)).toEqual([create])
  await page.getByRole('button', { name: `Undo: ${create}` }).click()
  await startNewCluster(page)
  await page
    .getByRole('dialog', { name: 'Discard the current cluster?' })
    .getByRole('button', { name: 'Cancel' })
    .click()
  await page.reload()
  await expect(page.getByRole('button', { name: `Redo: ${create}` })).toBeVisible()
  await devtools.send('Storage.overrideQuotaForOrigin', { origin })
  await exec(page, 'true')
  await expect(page.getByRole('alert')).toHaveCount(0)
  await expect(page.locator('body')).toHaveAttribute('data-persistent')
})

test('chunks that vanish in a redeploy leave the page usable, and a reload keeps the run', {
  tag: '@isolated',
}, async ({ page, pageErrors }) => {
  pageErrors.allow(/(status of 404|Unable to preload CSS|Failed to fetch dynamically imported module).*\/assets\//)
  await visit(page)
  await exec(page, create)
  await expect(pods(page, 'web')).toHaveCount(1)
  await page.evaluate(() => window.wheelhouse.pause())
  // The View menu's own code must be loaded before the site changes.
  await chooseMenuItem(page, 'View', 'Cluster')
  await page.getByRole('button', { name: 'Menu', exact: true }).click()
  await expect(page.getByRole('menu')).toBeVisible()
  await page.route('**/assets/**', (route) => route.fulfill({ status: 404 }))
  await page.getByRole('menuitem', { name: 'Clusters' }).click()
  await chooseMenuItem(page, 'Share', 'Share this cluster')
  await chooseMenuItem(page, 'View', 'Objects')
  const notice = page.getByRole('alert').filter({ hasText: 'could not be loaded' })
  await expect(notice).toBeVisible()
  await expect(diagram(page)).toBeVisible()
  expect(await savedLines(page)).toEqual([create])
  await page.unroute('**/assets/**')
  await Promise.all([page.waitForEvent('load'), notice.getByRole('button', { name: 'Reload' }).click()])
  await expect(pods(page, 'web')).toHaveCount(1)
})
