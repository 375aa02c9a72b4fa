// Each test has a server of its own, which can stop responding and deploy another build. Playwright's offline mode does not
// reach every request of a service worker.
import { existsSync, readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Page } from '@playwright/test'
import { siteServer } from '../../cli/site.ts'
import { violationsOf } from '../axe.ts'
import { drawn } from '../drawn.ts'
import {
  answerWarning,
  apply,
  test as base,
  chooseMenuItem,
  clusterIsUp,
  editor,
  exec,
  expect,
  openExample,
  openTerminal,
  pods,
  run,
  visit,
} from '../visit.ts'

const directory = process.env['E2E_DIST'] ?? 'dist'
const [header = '', ...code] = readFileSync(`${directory}/service-worker.js`, 'utf8').split('\n')
const list = JSON.parse(header.slice(header.indexOf('{')))
const workerOf = (build: string) => [`self.wheelhouse = ${JSON.stringify({ ...list, build })}`, ...code].join('\n')
const formatOneLink = readFileSync('e2e/released/de8cba8/saved/link.txt', 'utf8')
  .trim()
  .replace(/^[^#]*/, '')
const notCached = /could not be loaded: you are offline.*Make available offline/

type Site = {
  url: string
  isDown: boolean
  /** Requests for these paths get no response. */
  stalled?: RegExp | undefined
  replaced: Record<string, string>
  /** Redirects `a.html` to `a`, as `npx serve` and Cloudflare Pages do. */
  dropsHtml?: boolean
}

const test = base.extend<{ site: Site }>({
  site: async ({ browserName: _ }, use) => {
    const site: Site = { url: '', isDown: false, replaced: {} }
    const files = siteServer(directory, '/site/')
    const server = createServer((request, response) => {
      const path = request.url?.slice('/site/'.length) ?? ''
      // The HTTP cache must not stand in for a file that the service worker lacks.
      const writeHead = response.writeHead.bind(response)
      Object.assign(response, {
        writeHead: (status: number, headers?: object) => writeHead(status, { ...headers, 'cache-control': 'no-store' }),
      })
      if (site.isDown) request.socket.destroy()
      else if (site.dropsHtml && path.endsWith('.html'))
        response.writeHead(301, { location: `/site/${path.replace(/(index)?\.html$/, '')}` }).end()
      else if (site.dropsHtml && existsSync(`${directory}/${path}.html`))
        files.emit('request', Object.assign(request, { url: `${request.url}.html` }), response)
      else if (path in site.replaced)
        response.writeHead(200, { 'content-type': 'text/javascript' }).end(site.replaced[path])
      else if (!site.stalled?.test(path)) files.emit('request', request, response)
    })
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    site.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/site/`
    await use(site)
    server.close().closeAllConnections()
  },
  baseURL: ({ site }, use) => use(site.url),
})

test.use({ serviceWorkers: 'allow' })
// Files are cached in small batches.
test.setTimeout(360_000)

async function coreIsCached(page: Page) {
  // The service worker slows down while the diagram is busy.
  await page.evaluate(() => window.wheelhouse.pause())
  await expect
    .poll(() => page.evaluate(() => navigator.serviceWorker.controller?.state), { timeout: 240_000 })
    .toBe('activated')
}

async function takeUpdate(page: Page) {
  await page.evaluate(async () => void (await navigator.serviceWorker.getRegistration())?.update())
  const reload = page.locator('.update-notice').getByRole('button', { name: 'Reload' })
  await expect(reload).toBeVisible({ timeout: 240_000 })
  await Promise.all([page.waitForEvent('load'), reload.click()])
  await clusterIsUp(page)
}

async function expectEverythingOffline(page: Page) {
  await page.goto(`?${formatOneLink}`)
  await expect(pods(page, 'web-7887448d46-gdm7g').first()).toBeAttached({ timeout: 60_000 })
  await page.evaluate(() => window.wheelhouse.setSpeed(10))
  expect(await exec(page, 'kubectl explain pods')).toBe(0)
  expect(
    await exec(
      page,
      'kubectl run js --image=node:24-alpine --restart=Never -- node -p 6*7 && sleep 20 && kubectl logs js | grep -x 42',
    ),
  ).toBe(0)
  await openExample(page, 'Hello, web')
  await editor(page)
  await page.goto('?lesson=first-pod')
  await expect(page.locator('.lesson')).toHaveAttribute('data-ready', 'true', { timeout: 90_000 })
}

test('pages open on a host that redirects .html away, also from the cache', async ({ page, site }) => {
  site.dropsHtml = true
  await page.goto('')
  await clusterIsUp(page)
  await coreIsCached(page)
  for (const isDown of [false, true]) {
    site.isDown = isDown
    const response = await page.goto('how-kubernetes-works/ko.html')
    expect(response?.fromServiceWorker()).toBe(true)
    await expect(page.getByRole('heading', { level: 1 })).toContainText('쿠버네티스')
  }
})

test('common features work offline after the first visit, and the others explain what to do', async ({
  page,
  site,
  pageErrors,
}) => {
  pageErrors.allow(/ERR_FAILED .*\/(assets\/.+|lessons\/first-pod\.zip)\)/)
  await page.goto('')
  await clusterIsUp(page)
  await coreIsCached(page)
  site.isDown = true
  await page.reload()
  await expect(page.locator(`#diagram ${drawn.running}`).first()).toBeVisible()
  await page.evaluate(() => localStorage.clear())
  await visit(page)
  const rows = await openTerminal(page)
  await run(page, 'kubectl get nodes')
  await expect(rows).toContainText('control-plane')

  await openExample(page, 'Hello, web')
  await page.locator('.editor-code').hover()
  const text = page.locator('.plain-editor').getByRole('textbox', { name: 'Manifest hello-web.yaml' })
  await text.fill((await text.inputValue()).replace('replicas: 3', 'replicas: 2'))
  const notice = page.getByRole('alert').filter({ hasText: notCached })
  await notice.getByRole('button', { name: 'Close' }).click()
  await apply(page)
  await expect(pods(page, 'hello-web-')).toHaveCount(2, { timeout: 60_000 })
  await page.evaluate(() => window.wheelhouse.show('etcd'))
  await expect(page.locator('.view-stage')).toBeVisible()
  await chooseMenuItem(page, 'Share', 'Share this cluster')
  await expect(page.getByRole('img', { name: 'QR code of this cluster' })).toBeVisible({ timeout: 60_000 })
  await page.keyboard.press('Escape')
  await expect(notice).toHaveCount(0)

  // The worker stops without its chunk. The run survives.
  await exec(page, 'kubectl explain pods').catch(() => undefined)
  await expect(notice).toContainText('Last input', { timeout: 90_000 })
  await answerWarning(page, 'Reopen without the last input')
  await expect(notice).toHaveCount(0)
  await expect.poll(() => exec(page, 'kubectl get deployment hello-web').catch(() => 1)).toBe(0)

  await page.getByRole('banner').getByRole('button', { name: 'Lessons' }).click()
  await page.getByRole('button', { name: /^Your first pod/ }).click()
  await expect(page.getByText(notCached)).toBeVisible()
  await page.goto(`?${formatOneLink}`)
  await expect(notice).toBeVisible()
})

test('the figure editor draws another sample offline after the first visit', async ({ page, site }) => {
  const drawing = page.frameLocator('.figure-stage iframe:not(.is-preparing, [hidden])').locator('.drawing')
  await page.goto('figure.html')
  await page.getByRole('link', { name: /^Who calls whom when a Deployment/ }).click()
  await expect(drawing).toContainText('1 of 1 pods Ready', { timeout: 90_000 })
  await expect
    .poll(() => page.evaluate(() => navigator.serviceWorker.controller?.state), { timeout: 240_000 })
    .toBe('activated')
  // The code editor is cached last.
  const uncached = () =>
    page.evaluate(async () => {
      const used = performance.getEntriesByType('resource').filter(({ name }) => /\/assets\/.*\.(js|css)$/.test(name))
      return (await Promise.all(used.map(async ({ name }) => ((await caches.match(name)) ? [] : name)))).flat()
    })
  await expect.poll(uncached, { timeout: 60_000 }).toEqual([])
  site.isDown = true
  await page.goto('figure.html')
  await page.getByRole('link', { name: /^Which binding and role/ }).click()
  await expect(drawing).toContainText('pod-reader', { timeout: 90_000 })
  await expect(page.locator('.view-lines')).toContainText('path')
})

test('used files are cached, and a file from a newer build is rejected @always', async ({ page, site, pageErrors }) => {
  pageErrors.allow(/ERR_FAILED .*\/etcd-quorum\.zip\)/)
  // The editor loads before the service worker controls the page, and the API descriptions after.
  await visit(page)
  await openExample(page, 'Hello, web')
  await editor(page)
  await coreIsCached(page)
  await page.evaluate(() => window.wheelhouse.play())
  expect(await exec(page, 'kubectl explain pods')).toBe(0)
  const download = (path: string) =>
    page.evaluate((url) => fetch(url).then(({ status }) => status, String), `lessons/${path}.zip`)
  expect(await download('first-pod')).toBe(200)

  site.replaced = { 'service-worker.js': workerOf('newer'), 'lessons/etcd-quorum.zip': 'changed' }
  expect(await download('etcd-quorum')).toMatch(/Failed to fetch/)
  await takeUpdate(page)
  site.isDown = true
  await page.reload()
  await clusterIsUp(page)
  await page.evaluate(() => window.wheelhouse.setSpeed(10))
  await editor(page)
  expect(await page.evaluate(async () => (await fetch('k8s/schema.json')).status)).toBe(200)
  expect(await exec(page, 'kubectl explain services')).toBe(0)
  expect(await download('first-pod')).toBe(200)
  expect(await download('etcd-quorum')).toMatch(/Failed to fetch/)
})

test('Make available offline can be canceled and retried, and persists after an update @soak', async ({
  page,
  site,
}) => {
  await visit(page)
  await page.evaluate(() => window.wheelhouse.pause())
  await chooseMenuItem(page, 'Menu', 'Help')
  await page.getByRole('button', { name: 'Make available offline' }).click()
  const dialog = page.getByRole('dialog', { name: 'Make available offline' })
  const status = dialog.getByRole('status')
  await expect(status).toContainText(/remaining \d+\.\d MB/)
  site.stalled = /first-pod\.zip/
  await dialog.getByRole('button', { name: 'Download' }).press('Enter')
  await expect(dialog.getByRole('progressbar')).toBeVisible()
  expect(await violationsOf(page)).toEqual([])
  await expect(dialog.getByRole('button', { name: 'Cancel' })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(status).toContainText('remaining')

  await coreIsCached(page)
  Object.assign(site, { stalled: undefined, isDown: true })
  await page.keyboard.press('Enter')
  await expect(status).toContainText('could not be reached')
  site.isDown = false
  await page.keyboard.press('Enter')
  await expect(status).toContainText('Everything is available offline', { timeout: 120_000 })
  await page.keyboard.press('Enter')
  await expect(dialog).toHaveCount(0)

  // Without the old files, only the choice makes the next build download everything.
  await page.evaluate(async () => {
    for (const name of await caches.keys()) {
      const cache = await caches.open(name)
      for (const key of await cache.keys()) if (/\.zip$|converter-/.test(key.url)) await cache.delete(key)
    }
  })
  site.replaced = { 'service-worker.js': workerOf('newer') }
  await takeUpdate(page)
  site.isDown = true
  await expectEverythingOffline(page)
})

test('a visitor of a release that cached everything keeps everything', { tag: '@always' }, async ({ page, site }) => {
  // Like the service worker of 0.2.0, with none of this build's files.
  site.replaced['service-worker.js'] = `
    oninstall = (event) => event.waitUntil(caches.open('wheelhouse ${site.url} old').then((cache) => cache.add('icon.svg')))
    onactivate = () => clients.claim()`
  await visit(page, { speed: 1 })
  await coreIsCached(page)
  site.replaced = {}
  await takeUpdate(page)
  site.isDown = true
  await expectEverythingOffline(page)
})
