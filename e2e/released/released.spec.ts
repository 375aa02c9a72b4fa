// Runs of release 0.1.0 (de8cba8) are converted in the page, also after a failure or Cancel.
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { Page } from '@playwright/test'
import { answerWarning, exec, expect, openSessions, pods, test, visit } from '../visit.ts'

const pathOf = (name: string) => fileURLToPath(new URL(`de8cba8/saved/${name}`, import.meta.url))
const read = (name: string) => readFileSync(pathOf(name), 'utf8').trim()
const storage = JSON.parse(read('browser-storage.json'))
const converter = /assets\/converter-/

/** The run's commands name pods and addresses. */
async function expectWholeRun(page: Page) {
  await expect(pods(page, 'web-7887448d46-gdm7g').first()).toBeAttached({ timeout: 60_000 })
  await page.evaluate(() => window.wheelhouse.setSpeed(10))
  for (const check of [
    'kubectl get configmap pod-deleted by-pod-ip by-cluster-ip',
    'kubectl get pods -l track=canary | grep gdm7g',
    'kubectl get pods -l app=quarantine | grep lpqqv',
    'kubectl exec web-7887448d46-w5dfj -- cat /usr/share/nginx/html/index.html | grep -x mine',
  ])
    expect(await exec(page, check), check).toBe(0)
}

function storedVersions(page: Page) {
  return page.evaluate(
    () =>
      new Promise((resolve) => {
        const open = indexedDB.open('wheelhouse')
        open.onsuccess = () => {
          const runs = open.result.transaction('runs').objectStore('runs').getAll()
          runs.onsuccess = () => resolve(runs.result.map(({ recording }) => recording.version).sort((a, b) => a - b))
        }
      }),
  )
}

async function openFile(page: Page, file: Parameters<Page['setInputFiles']>[1]) {
  await openSessions(page)
  await page.locator('dialog input[type=file]').setInputFiles(file)
}

test('browser-storage.json opens completely, and stays in format 1 until it is converted', {
  tag: '@isolated',
}, async ({ page }) => {
  await page.route('**/blank', (route) =>
    route.fulfill({ contentType: 'text/html', body: '<link rel="icon" href="data:,">' }),
  )
  await page.goto('blank')
  await page.evaluate(async (saved) => {
    Object.assign(localStorage, saved.localStorage)
    Object.assign(sessionStorage, saved.sessionStorage)
    const open = indexedDB.open(saved.indexedDB.name, saved.indexedDB.version)
    open.onupgradeneeded = () => {
      for (const name of Object.keys(saved.indexedDB.stores)) {
        const { keyPath, entries } = saved.indexedDB.stores[name]
        const store = open.result.createObjectStore(name, { keyPath })
        for (const { key, value } of entries) store.put(value, keyPath ? undefined : key)
      }
    }
    await new Promise((resolve) => open.addEventListener('success', resolve))
  }, storage)
  await page.route(converter, () => undefined)
  await page.goto(JSON.parse(storage.sessionStorage['wheelhouse.tab']).hash)
  await expect(page.getByRole('progressbar', { name: 'Opening the cluster' })).toBeVisible()
  await page.getByRole('button', { name: 'Cancel' }).click()
  await expect(page.getByRole('alert')).toContainText('Opening was canceled')
  // The other cluster is Recovered files, which holds the tabs that clusters used to share.
  expect(await storedVersions(page)).toEqual([1, 2])

  await page.unroute(converter)
  await answerWarning(page, 'Try again')
  await expect(page.locator('.session-notice')).toContainText('history', { timeout: 60_000 })
  await expect.poll(() => storedVersions(page)).toEqual([2, 2])
  await page.route(converter, (route) => route.abort())
  await page.reload()
  await expectWholeRun(page)
  await expect(page.getByRole('list', { name: 'Open files' }).getByRole('listitem')).toHaveText([
    'hello-web.yaml',
    'notes.yaml',
  ])
  await openSessions(page)
  await expect(page.getByRole('dialog')).toContainText('Recovered files')
})

test('a failed conversion says so, offers the original, and can be repeated', { tag: '@isolated' }, async ({
  page,
}) => {
  await visit(page, { speed: 1 })
  await page.route(converter, (route) =>
    route.fulfill({ contentType: 'text/javascript', body: 'throw new Error("a broken converter")' }),
  )
  await openFile(page, pathOf('session.wheelhouse.json'))
  await expect(page.getByRole('alert')).toContainText('could not be converted: a broken converter')
  const download = page.waitForEvent('download')
  await answerWarning(page, 'Save as a file')
  const { recording } = JSON.parse(readFileSync(await (await download).path(), 'utf8'))
  expect(recording).toMatchObject(JSON.parse(read('session.wheelhouse.json')).recording)

  await page.unroute(converter)
  await answerWarning(page, 'Try again')
  await expectWholeRun(page)
})

test('canceling returns to the previous run, and a checkpoint says where history begins', { tag: '@isolated' }, async ({
  page,
}) => {
  await visit(page, { speed: 1 })
  await exec(page, 'kubectl create configmap mine')
  await page.route(converter, () => undefined)
  await openFile(page, pathOf('session.wheelhouse.json'))
  await page.getByRole('button', { name: 'Cancel' }).click()
  await expect(page.locator('.session-notice')).toContainText('Reopened')
  expect(await exec(page, 'kubectl get configmap mine')).toBe(0)

  await openSessions(page)
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Save as a file', exact: true }).click()
  const session = JSON.parse(readFileSync(await (await download).path(), 'utf8'))
  await page.keyboard.press('Escape')
  session.recording.checkpoint.replayCost = 10_000_000
  await openFile(page, {
    name: 'long.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify(session)),
  })
  await expect(page.locator('.session-notice')).toContainText(/checkpoint.*history begins at \d/)
  expect(await exec(page, 'kubectl get configmap mine')).toBe(0)
})

test('window.wheelhouse keeps its methods', async ({ page }) => {
  await visit(page, { speed: 1 })
  const methods = await page.evaluate(() => Object.keys(window.wheelhouse))
  expect(methods).toEqual(expect.arrayContaining(['chaos', 'exec', 'pause', 'play', 'seek', 'setSpeed', 'step']))
  expect(await page.evaluate(() => window.wheelhouse.step())).toBe(true)
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible()
})
