// Markdown fences, and what a figure does for the page around it.

import { mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Page } from '@playwright/test'
import { bind } from '../../cli/bind.ts'
import { siteServer } from '../../cli/site.ts'
import { siteFiles } from '../../cli/site-files.ts'
import type { ClusterElement } from '../../embed/protocol.ts'
import { drawn } from '../drawn.ts'
import { exportSite } from '../export-site.ts'
import { expect, test } from '../visit.ts'
import { cdnServer } from './cdn.ts'

const dist = process.env['E2E_DIST'] ?? 'dist'
const hello = '# view: workload:hello\n# speed: 10\nkubectl create deployment hello --image=nginx --replicas=2'
const fence = (text: string): string => `<pre><code class="language-wheelhouse">${text}\n</code></pre>`

let html = ''
let origins = { article: '', cdn: '' }
const article = createServer((_, response) => response.writeHead(200, { 'content-type': 'text/html' }).end(html))
const cdn = cdnServer(dist)

test.use({ viewport: { width: 900, height: 650 } })
test.beforeAll(async () => {
  const [first, second] = await Promise.all([article, cdn].map((server) => bind(server, 0, '127.0.0.1')))
  origins = { article: `http://localhost:${first?.port}/`, cdn: `http://127.0.0.1:${second?.port}/` }
})
test.afterAll(() => {
  for (const server of [article, cdn]) server.close().closeAllConnections()
})

async function open(page: Page, body: string, site = test.info().project.use.baseURL): Promise<void> {
  html = `<!doctype html><meta charset="utf-8"><style>.dark { background: #111; color: #eee }</style>
    <script src="${site}embed/wheelhouse-cluster.classic.js"></script><main>${body}</main>`
  await page.goto(origins.article)
}

const navigate = (page: Page, body: string): Promise<void> =>
  page.locator('main').evaluate((main, markup) => {
    main.innerHTML = markup
  }, body)

test('a fence runs from a CDN after client-side navigation, and follows the page @core', async ({ page }) => {
  await open(page, '', origins.cdn)
  await navigate(page, fence(hello))
  const frame = page.frameLocator('iframe')
  await expect(frame.getByText('2 of 2 ready').first()).toBeVisible({ timeout: 90_000 })
  await expect(page.locator('main > pre')).toBeHidden()

  const widget = await frame.locator('.widget').elementHandle()
  await page.evaluate(() => document.body.classList.add('dark'))
  await expect(frame.locator('html')).toHaveAttribute('data-theme', 'dark')
  await page.locator('wheelhouse-cluster').evaluate((element) => element.setAttribute('theme', 'light'))
  await expect(frame.locator('html')).toHaveAttribute('data-theme', 'light')
  expect(await widget?.evaluate(({ isConnected }) => isConnected)).toBe(true)

  await page.evaluate(() => addEventListener('keydown', ({ keyCode }) => (document.title += ` ${keyCode}`)))
  await frame.getByRole('button', { name: 'More controls' }).click()
  await expect(frame.getByRole('menu')).not.toContainText('Open in Wheelhouse')
  await page.keyboard.press('Escape')
  await expect(frame.getByRole('menu')).toHaveCount(0)
  await frame.getByRole('slider').focus()
  for (const key of ['ArrowLeft', 'PageDown', 'Escape']) await page.keyboard.press(key)
  await expect(page).toHaveTitle('34 27')
  expect(await page.evaluate(() => localStorage.length)).toBe(0)

  await page.locator('main > pre').evaluate((pre) => pre.remove())
  await expect(page.locator('main > *')).toHaveCount(0)
})

for (const { subject, text, selector, name } of [
  {
    subject: 'a Pending pod',
    text: `# focus: web\n# setup:\nkubectl cordon worker-1\nkubectl run web --image=nginx`,
    selector: `${drawn.pod()}[data-spotlit]`,
    name: 'web',
  },
  {
    subject: 'a static pod',
    text: '# view: node:control-plane\n# focus: kube-scheduler',
    selector: '.scene:has([data-spotlit*="kube-scheduler"]) [data-element="pod"]',
    name: 'kube-scheduler',
  },
  {
    subject: 'a pod that its Service does not select',
    text: '# view: service:web\n# focus: Pod/menu\n# setup:\nkubectl run web --image=nginx --port=80 --expose\nkubectl run menu --image=httpd',
    selector: `${drawn.service.pod} [data-spotlit]`,
    name: 'menu',
  },
])
  test(`a fence's focus shows ${subject} at both widths`, async ({ page }) => {
    await open(page, fence(`# workers: 1\n${text}`))
    const highlighted = page.frameLocator('iframe').locator(selector, { hasText: name })
    for (const width of [720, 390]) {
      await page.setViewportSize({ width, height: 700 })
      await expect(highlighted).toBeInViewport({ ratio: 0.95, timeout: 60_000 })
    }
  })

const story = `# view: workload:api
# workers: 1
# setup:
kubectl create deployment api --image=nginx
# play:
# One <b>pod</b> runs.
kubectl get pods
# Ask for two.
kubectl scale deployment api --replicas=2
# try: Remove a label
# The pod leaves its ReplicaSet.
kubectl label $(kubectl get pods -o name | head -1) app-`.replaceAll('<', '&lt;')

test('a figure plays each command with its output and its comment, the same at every load', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await open(page, fence(`# paused\n${story}`))
  const frame = page.frameLocator('iframe')
  const [caption, log] = [frame.locator('.caption-text'), frame.getByRole('log', { name: 'Command and output' })]
  await expect(caption).toHaveText('One <b>pod</b> runs.', { timeout: 90_000 })
  await expect(log).toHaveText('$ kubectl get pods')
  await frame.getByRole('button', { name: /^Play/ }).click()
  await expect(log).toContainText(/api-.*Running/)
  const state = await page.locator('wheelhouse-cluster').evaluate((cluster: ClusterElement) => cluster.call('state'))
  expect(state).toMatchObject({ seed: 1, speed: 'story' })
  await expect(log).toContainText('deployment.apps/api scaled', { timeout: 60_000 })
  await expect(caption).toHaveText('Ask for two.')

  await frame.getByRole('button', { name: 'Remove a label' }).click()
  await expect(caption).toHaveText('The pod leaves its ReplicaSet.')
  await expect(log).toContainText('unlabeled')
  await expect(frame.locator(drawn.workload.pod, { hasText: 'No owner' })).toHaveCount(1)
  await frame.getByRole('slider').press('Home')
  await expect(caption).toHaveText('One <b>pod</b> runs.')
  await expect(log).toHaveText('$ kubectl get pods')

  await navigate(page, fence(`# captions: no\n# console: no\n# speed: 10\n${story}`))
  await expect(frame.getByText('2 of 2 ready').first()).toBeVisible({ timeout: 90_000 })
  await expect(caption.or(log)).toHaveCount(0)
})

test('a default figure draws what its script touches, shows a changed field, and keeps its picture for a control', async ({
  page,
}) => {
  const menu = (dish: string): string =>
    `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: menu }\ndata: { dish: ${dish} }`
  const control = '# control: stepper 1 0..3 Pods\nkubectl scale deployment web --replicas=$VALUE'
  const setup = `# setup:\nkubectl create deployment web --image=nginx\n${menu('soup')}`
  await open(page, fence(`# goal: Deployment/web READY=2/2 Two\n${setup}\n# play:\n${menu('rice')}\n${control}`))
  const frame = page.frameLocator('iframe')
  await expect(frame.locator('.script-excerpt').last()).toHaveText('ConfigMap menu data.dish: soup → rice', {
    timeout: 90_000,
  })
  const ship = frame.locator('.diagram-pane').getByText('worker-3', { exact: true })
  await expect(frame.locator('.diagram-pane').getByText('menu', { exact: true })).toBeVisible()
  await expect(frame.locator('.diagram-pane').getByText('kube-apiserver')).toHaveCount(0)
  const card = await ship.elementHandle()
  await frame.locator('.figure-controls button').last().click()
  await expect(frame.locator('.figure-controls .is-met')).toBeVisible({ timeout: 60_000 })
  expect(await card?.evaluate(({ isConnected }) => isConnected)).toBe(true)
})

test('a figure grows to show a rule, what it allows and what it refuses', async ({ page }) => {
  const pod = (name: string, memory: string): string =>
    `apiVersion: v1\nkind: Pod\nmetadata: { name: ${name} }\nspec: { containers: [{ name: c, image: nginx, resources: { limits: { memory: ${memory} } } }] }`
  const quota = 'kubectl create quota team --hard=limits.memory=1Gi'
  const steps = [quota, pod('small', '1Gi'), pod('big', '2Gi'), 'kubectl get pods -o wide']
  await open(page, fence(`# workers: 1\n# start: click\n${steps.join('\n\n')}`))
  const frame = page.frameLocator('iframe')
  const log = frame.locator('.script-console > [role=log]')
  await expect(log).toContainText(/create quota.*Pod small.*Pod big.*exceeded quota.*worker-1/s, { timeout: 90_000 })
  await expect(frame.locator('.widget-problems')).toHaveCount(0)
  for (const width of [720, 390]) {
    await page.setViewportSize({ width, height: 900 })
    await expect
      .poll(() => log.evaluate((one) => [one.scrollWidth - one.clientWidth, one.scrollHeight - one.clientHeight]))
      .toEqual([0, 0])
  }
})

test('a block with a <div> for each line shows its views and the terminal, without the site’s Copy button', async ({
  page,
}) => {
  const lines = hello.replace('hello', 'hello, etcd, terminal').replace(/(.+)\n?/g, '<div><div>$1</div></div>')
  await open(
    page,
    `<figure style="margin: 0"><pre data-language="wheelhouse"><code>${lines}</code></pre><div class="copy"><button>Copy</button></div></figure>`,
  )
  const frame = page.frameLocator('iframe')
  await expect(frame.getByText('2 of 2 ready').first()).toBeVisible({ timeout: 90_000 })
  await expect(page.getByText('Copy')).toBeHidden()
  for (const width of [390, 900]) {
    await page.setViewportSize({ width, height: 700 })
    // A trial click fails if anything covers its target.
    for (const target of [
      frame.getByRole('tab', { name: 'etcd' }),
      frame.locator(drawn.workload.pod).last(),
      frame.locator('.xterm'),
    ])
      await target.click({ trial: true })
    await expect(frame.locator('.xterm-screen')).toBeInViewport({ ratio: 0.99 })
  }

  // The terminal rewinds with the picture, and catches up when the reader types.
  const rows = frame.locator('.xterm-rows')
  await expect(rows).toContainText('hello created')
  await frame.getByRole('slider').click()
  await frame.getByRole('slider').press('Home')
  await expect(rows).not.toContainText('hello')
  await frame.locator('.xterm').click()
  await page.keyboard.type('echo $((6 * 7))\n')
  await expect(rows).toContainText(/hello created.*42/)
})

test('the editor and its workers run from a CDN', async ({ page }) => {
  await open(
    page,
    fence('# view: editor\napiVersion: v1\nkind: Namespace\nmetadata: { name: a }\nsepc: {}'),
    origins.cdn,
  )
  const frame = page.frameLocator('iframe')
  await expect(frame.getByRole('slider')).toBeVisible({ timeout: 90_000 })
  await frame.locator('.editor-preview').click()
  await expect(frame.locator('.monaco-editor [class*=squiggly]').first()).toBeAttached({ timeout: 90_000 })
  // These words come from the schema, and so from the YAML worker.
  await frame.getByRole('button', { name: '1 error' }).click()
  await expect(frame.getByText('Unknown field sepc.')).toBeVisible({ timeout: 90_000 })
})

test('a mistake shows its line, and a wrapper’s nodes stay as they are', async ({ page }) => {
  const text =
    '# veiw: etcd\n# theme: drak\n# view: workload:wbe\nkubectl get nothing\napiVersion: v1\nkind: Pod\nmetadata: [\nkubectl apply -f web.yaml\n'
  const lines = text.split('\n').map((line) => `<span>${line || '\n'}<br></span>`)
  const markup = `<div class="language-wheelhouse"><pre><code>${lines.join('')}</code></pre></div>`
  await open(page, markup)
  const alert = page.frameLocator('iframe').getByRole('alert')
  await expect(alert).toContainText('Line 1: "# veiw: etcd" is not an attribute', { timeout: 90_000 })
  await expect(alert).toContainText('Line 2: "# theme: drak" has an invalid value. Expected: light, dark, system')
  await expect(alert).toContainText('Line 4: Exit code 1: kubectl get nothing')
  await expect(alert).toContainText('Line 7: ')
  await expect(alert).toContainText('Manifests in this block are applied automatically')
  await expect(alert).toContainText('The view "workload:wbe" names an object that this block does not create')
  await page.screenshot({ path: test.info().outputPath('mistakes.png') })
  expect(await page.locator('main').innerHTML()).toBe(markup)

  await page.locator('main > div').evaluate((wrapper) => wrapper.setAttribute('class', 'language-sh'))
  await expect(page.locator('iframe')).toHaveCount(0)
  await expect(page.locator('main pre')).toBeVisible()
})

test('a script continues after an open quote, a watch and a command that waits for input', async ({ page }) => {
  const script = 'echo "a\nkubectl get pods -w\nbash\nkubectl create deployment hello --image=nginx --replicas=2'
  await open(page, fence(`# view: workload:hello\n# workers: 1\n# setup:\n${script}`))
  const frame = page.frameLocator('iframe')
  await expect(frame.getByText('2 of 2 ready').first()).toBeVisible({ timeout: 90_000 })
  await expect(frame.getByRole('alert')).toContainText(/Line 4: .* is not closed: echo "a\s*Line 6: Did not finish/)
  await page.screenshot({ path: test.info().outputPath('unfinished.png') })
})

test('on a slow network, a figure loses neither the first key nor its picture', { tag: '@isolated' }, async ({
  page,
}) => {
  let release = () => {}
  const released = new Promise<void>((resolve) => (release = resolve))
  await page.route(/\/(unused-keys|etcd-view)-.*\.js$/, (route) => released.then(() => route.continue()))
  await open(page, `${fence('# view: etcd\n# setup:\nls')}<div style="height: 2000px"></div>`)
  await page.evaluate(() => addEventListener('keydown', ({ key }) => (document.title += key)))
  const frame = page.frameLocator('iframe')
  await frame.getByRole('slider').waitFor({ timeout: 90_000 })
  await frame.locator('.view-pane').click()
  await page.keyboard.press('n')
  const pictureCode = page.waitForResponse(/\/sleep-.*\.js$/)
  await page.evaluate(() => scrollTo(0, 1500))
  await pictureCode
  // The first picture is of the empty pane.
  await page.waitForTimeout(500)
  release()
  await expect(page).toHaveTitle('n')
  await expect(frame.locator('.poster-picture')).toHaveAttribute('src', /%3Eetcd%201%3C/)
})

for (const [name, header, picture] of [
  ['the booted cluster', '', '#diagram >> text=worker-3'],
  [
    'its setup',
    '# view: workload:a\n# setup:\nkubectl create deployment a --image=nginx\n# play:\n',
    'text=1 of 1 ready',
  ],
] as const)
  test(`a figure shows ${name} while its script runs`, { tag: '@isolated' }, async ({ page }) => {
    // The script cannot end before the Job controller has loaded.
    let release = () => {}
    const released = new Promise<void>((resolve) => (release = resolve))
    await page.route(/\/job-.*\.js$/, (route) => released.then(() => route.continue()))
    const requested = page.waitForRequest(/\/job-.*\.js$/, { timeout: 90_000 })
    const script = 'kubectl scale deployment a --replicas=3 || true\nkubectl create job b --image=busybox -- true'
    await open(page, fence(`# paused\n${header}${script}`))
    await requested
    const frame = page.frameLocator('iframe')
    await expect(frame.locator(picture).first()).toBeVisible()
    await expect(frame.locator('.widget-status')).toBeVisible()
    release()
    await expect(frame.getByRole('slider')).toBeVisible()
    await expect(frame.locator(picture).first()).toBeVisible()
  })

test('a sleeping figure keeps its picture for print, and one that never ran prints its code @soak', async ({
  page,
}) => {
  const gap = '<div style="height: 900px">Text</div>'
  await open(page, [fence(hello), fence('# seed: 1'), fence(hello), fence('# view: etcd')].join(gap))
  const frames = page.locator('iframe')
  for (const [index, text] of ['2 of 2 ready', 'worker-3', '2 of 2 ready'].entries()) {
    await frames.nth(index).scrollIntoViewIfNeeded()
    await expect(frames.nth(index).contentFrame().getByText(text).first()).toBeVisible({ timeout: 90_000 })
    await expect(page.locator('.source')).toHaveCount(3 - index)
  }
  for (const [index, text] of [/2%20of%202%20ready/, /worker-3/].entries())
    await expect(frames.nth(index).contentFrame().locator('.poster-picture')).toHaveAttribute('src', text)
  await page.pdf({ path: test.info().outputPath('printed.pdf') })
  await page.emulateMedia({ media: 'print' })
  await expect(page.locator('.source')).toBeVisible()
  await expect(frames.first().contentFrame().locator('.poster-run')).toBeHidden()
})

test('an export has fewer than 900 files, and keeps links to lesson directories', async ({ page, pageErrors }) => {
  // The page looks for the directory before it falls back to the lesson's zip.
  pageErrors.allow(/404.*\/first-pod\/(index|structure)\.json\)/)
  const directory = mkdtempSync(join(tmpdir(), 'wheelhouse-export-'))
  const server = siteServer(directory, '/')
  try {
    const { port } = await bind(server, 0, '127.0.0.1')
    await exportSite(join(directory, 'site'))
    await exportSite(join(directory, 'widget'), '--widget')
    const [site = [], widget = []] = ['site', 'widget'].map((name) => siteFiles(join(directory, name)))
    expect(site.length).toBeLessThan(900)
    const ofPage = /^(index\.html|lessons|how-|service-worker|assets\/main-(?!.*\.worker\.js$))/
    expect(widget.filter((path) => ofPage.test(path))).toEqual([])

    await page.goto(`http://127.0.0.1:${port}/site/?lesson=lessons/architecture/first-pod/`)
    await expect(page.locator('.lesson .lesson-prediction')).toBeVisible({ timeout: 90_000 })

    await open(page, fence('# view: diagram'), `http://127.0.0.1:${port}/widget/`)
    await expect(page.frameLocator('iframe').getByRole('button', { name: /^Pause/ })).toBeVisible({ timeout: 90_000 })
    await expect(page.frameLocator('iframe').getByRole('link')).toHaveCount(0)
  } finally {
    await page.close()
    server.close().closeAllConnections()
    rmSync(directory, { recursive: true })
  }
})

test('opened from disk, the page says how to serve it', async ({ page, pageErrors }) => {
  pageErrors.allow(/'file:.*blocked by CORS policy/, /ERR_FAILED \(file:/)
  await page.goto(pathToFileURL(resolve(dist, 'index.html')).href)
  await expect(page.getByRole('alert')).toContainText('python3 -m http.server')
})
