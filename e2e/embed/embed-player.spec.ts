// The widget as a player, in a 720 px article on another origin.
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { FrameLocator, Locator, Page } from '@playwright/test'
import { snippetOf } from '../../embed/figure-editor/snippets.ts'
import { violationsOf } from '../axe.ts'
import { drawn } from '../drawn.ts'
import { chooseMenuItem, exec, expect, pods, test, visit } from '../visit.ts'

type Cluster = HTMLElement & { call(verb: string, ...args: unknown[]): Promise<unknown> }
type State = { readonly nowMs: number; readonly playing: boolean }

const manifest = `
    apiVersion: v1
    kind: Pod
    metadata:
      name: hello
    spec:
      containers:
      - name: web
        image: nginx
`

let server: Server
let html = ''

test.use({ viewport: { width: 720, height: 560 } })
test.beforeAll(async () => {
  server = createServer(({ url }, response) => {
    if (url === '/pod.yaml') response.end(manifest)
    else if (url === '/missing.yaml') response.writeHead(404, { 'access-control-allow-origin': '*' }).end()
    else response.writeHead(200, { 'content-type': 'text/html; charset=utf-8' }).end(html)
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
})
test.afterAll(() => server.close())

/** The classic script defines the element before the parser has read its children. */
async function openArticle(page: Page, attributes: string, content = ''): Promise<FrameLocator> {
  html = `<!doctype html><html lang="en"><title>Article</title><body style="margin: 0"><main><h1 style="margin: 0">Article</h1>
    <script src="${test.info().project.use.baseURL}embed/wheelhouse-cluster.classic.js"></script>
    <wheelhouse-cluster seed="1" ${attributes}>${content}</wheelhouse-cluster><div style="height: 3000px"></div></main>`
  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)
  const frame = page.frameLocator('iframe')
  await expect(frame.locator('#diagram, .view-pane').first()).toBeVisible({ timeout: 90_000 })
  return frame
}

const call = (page: Page, verb: string, ...args: unknown[]): Promise<unknown> =>
  page
    .locator('wheelhouse-cluster')
    .evaluate((cluster: Cluster, to) => cluster.call(to.verb, ...to.args), { verb, args })
const state = async (page: Page): Promise<State> => (await call(page, 'state')) as State
const pod = (frame: FrameLocator, name: string, status = ''): Locator =>
  frame.locator(`#diagram ${drawn.pod({ name, status })}`)

async function choose(frame: FrameLocator, item: string): Promise<void> {
  await frame.getByRole('button', { name: 'More controls' }).click()
  await frame.getByRole('menu').getByText(item, { exact: true }).click()
}

async function expectReadableNames(frame: FrameLocator): Promise<void> {
  for (const name of ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kubelet', 'control-plane', 'worker-3']) {
    const label = frame.locator('.diagram-pane').getByText(name, { exact: true }).first()
    await expect(label).toBeInViewport({ ratio: 0.99 })
    const px = await label.evaluate((element) => {
      let size = Number.parseFloat(getComputedStyle(element).fontSize)
      for (let at: Element | null = element; at; at = at.parentElement)
        size *= new DOMMatrix(getComputedStyle(at).transform).a
      return size
    })
    expect(px, name).toBeGreaterThanOrEqual(12)
  }
}

async function expectAccessible(page: Page, name: string): Promise<void> {
  await page.screenshot({ path: test.info().outputPath(`${name}.png`) })
  expect.soft(await violationsOf(page)).toEqual([])
}

test('inline YAML and commands play from the start, beside the editor', async ({ page }) => {
  const frame = await openArticle(
    page,
    'view="editor,diagram" lang="en" paused="yes"',
    `<script type="text/yaml">${manifest}</script><pre data-commands>kubectl run second --image=nginx</pre>`,
  )
  await expect(page.locator('pre')).toBeHidden()
  await expect(frame.locator('.editor')).toContainText('name: hello')
  await expect(pod(frame, 'hello')).toHaveCount(0)
  await expectReadableNames(frame)

  await expect(frame.locator('.widget-bar').locator('button, input, a')).toHaveCount(3)
  await choose(frame, 'Step forward')
  await expect(frame.locator('.caption-number')).toHaveText(/^1\//)
  await frame.getByRole('button', { name: 'Next' }).click()
  await expect(frame.locator('.caption-number')).toHaveText(/^2\//)
  await expectAccessible(page, 'editor')

  await frame.getByRole('slider').press('End')
  await expect(pod(frame, 'hello', 'Running')).toBeVisible()
  await expect(pod(frame, 'second', 'Running')).toBeVisible()
  await choose(frame, 'Replay')
  await expect(pod(frame, 'second')).toHaveCount(0)
  await expect(frame.locator('.caption-number')).toHaveText(/^2\//)
  await choose(frame, 'Captions')
  await expect(frame.locator('.caption')).toHaveCount(0)

  // Acting during playback continues from the end of the run.
  expect(await call(page, 'exec', 'kubectl get pod second')).toBe(0)
  await expect(pod(frame, 'second', 'Running')).toBeVisible()
  await call(page, 'speed', 5)
  await frame.getByRole('button', { name: 'Apply', exact: true }).click()
  await expect(frame.getByRole('region', { name: /^Result of/ })).toContainText('unchanged')
  await expect(frame.locator('.editor-host .view-lines')).toContainText('hello')

  // A phone has tabs, and captions only while the diagram is shown.
  await choose(frame, 'Captions')
  await page.setViewportSize({ width: 390, height: 560 })
  await expect(frame.getByRole('tab', { name: 'Diagram' })).toHaveAttribute('aria-selected', 'true')
  await expect(frame.locator('.caption')).toBeVisible()
  await frame.getByRole('tab', { name: 'Manifests' }).click()
  await expect(frame.locator('.caption')).toHaveCount(0)
})

test('a manifest URL gives its own poster, stops at the end point, sleeps and loops @soak', async ({ page }) => {
  const frame = await openArticle(page, 'manifest="pod.yaml" start="click" from="10" to="1:00" speed="30" lang="en"')
  await expect(pod(frame, 'hello', 'Running')).toBeVisible()
  await expect(frame.locator('.poster.is-overlay')).toBeVisible()
  await expectAccessible(page, 'poster')
  await frame.getByRole('button', { name: 'Run this cluster' }).press('Enter')
  await expect(frame.getByRole('slider')).toHaveAttribute('min', '10000')
  await expect(frame.locator('.widget-bar button').first()).toBeFocused()
  await expect.poll(() => state(page)).toMatchObject({ nowMs: 60_000, playing: false })

  await call(page, 'seek', 50_000)
  await page.evaluate(() => scrollTo(0, 2000))
  await expect(frame.locator('#diagram')).toHaveCount(0)
  await page.evaluate(() => scrollTo(0, 0))
  await expect(pod(frame, 'hello', 'Running')).toBeVisible()
  await expect.poll(() => state(page)).toMatchObject({ nowMs: 50_000, playing: false })

  await choose(frame, 'Loop')
  await call(page, 'play')
  await expect.poll(async () => (await state(page)).nowMs, { intervals: [100] }).toBeLessThan(45_000)
  await expect.poll(() => state(page)).toMatchObject({ playing: true })
})

test('with all parts and no view a failure opens its view, which has a way back @soak', async ({ page }) => {
  const frame = await openArticle(
    page,
    'parts="all" lang="en" paused="yes"',
    `<script type="text/yaml">${manifest.replace('nginx', 'nginx:nope')}</script>`,
  )
  await choose(frame, 'Step forward')
  const view = frame.locator('[data-view^="pod:"]')
  await expect(async () => {
    await frame.getByRole('button', { name: 'Next' }).click()
    await expect(view).toBeVisible({ timeout: 1500 })
  }).toPass()
  await expectAccessible(page, 'step-view')
  await frame.locator('.widget-back').press('Enter')
  await expect(frame.locator(drawn.pod()).filter({ hasText: 'hello' })).toBeVisible()
  await expect(frame.getByRole('application')).toBeFocused()
})

test('a view has its faults @soak', async ({ page }) => {
  const frame = await openArticle(page, 'view="node:worker-1" lang="en" captions="yes"', '')
  await frame.getByRole('button', { name: 'Power off' }).click()
  await expect(frame.locator('.skip-wait')).toBeVisible()
  await expect(frame.getByRole('button', { name: 'Power on' })).toBeVisible()
})

test('a figure with chain numbers the calls of its story', async ({ page }) => {
  const frame = await openArticle(page, 'chain lang="en" speed="20"', `<script type="text/yaml">${manifest}</script>`)
  await expect(frame.locator('.call-label')).toHaveText([/^1Create/, /^2Bind/, /^3Watch event/, /4Start/], {
    timeout: 60_000,
  })
})

test('errors show inside the widget, as text', { tag: '@always' }, async ({ page, pageErrors }) => {
  pageErrors.allow(/404.*\/missing\.yaml\)/)
  const frame = await openArticle(
    page,
    'manifest="missing.yaml" to="soon" traffic="shop" lang="en" theme="dark" sandbox="allow-scripts"',
    `kind: Pod\nmetadata: [\n<script type="text/x-shellscript">kubectl get '<img src=x>'</script>`,
  )
  const alert = frame.getByRole('alert')
  await expect(alert).toContainText('missing.yaml: HTTP 404')
  await expect(alert).toContainText(/manifest\.yaml, line \d+: .*yaml/)
  await expect(alert).toContainText(`Exit code 1: kubectl get '<img src=x>'`)
  await expect(alert).toContainText(`doesn't have a resource type`)
  await expect(alert).toContainText('to="soon" is not a time')
  await expect(alert).toContainText('traffic="shop" is not service/NAME')
  await expect(alert.locator('img')).toHaveCount(0)
  await expectAccessible(page, 'errors')
})

test('the examples page explains the architecture, in Korean and by keyboard', async ({ page }) => {
  await page.setViewportSize({ width: 752, height: 700 })
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.goto('embed/examples.ko.html')
  await expect(page.locator('iframe')).toHaveCount(4)
  const first = page.locator('iframe').first()
  await first.scrollIntoViewIfNeeded()
  const frame = first.contentFrame()
  await expect(frame.getByText('컴포넌트를 선택하면')).toBeVisible({ timeout: 90_000 })
  await expectReadableNames(frame)
  await page.screenshot({ path: test.info().outputPath('architecture.png') })

  await frame.locator('.diagram-pane').getByText('kube-scheduler', { exact: true }).click()
  await expect(frame.getByRole('region', { name: 'kube-scheduler' }).locator('.explanation')).toContainText('파드')
  await expectReadableNames(frame)
  await expectAccessible(page, 'explanation')
  await page.keyboard.press('Escape')
  await expect(frame.locator('.explanation')).toHaveCount(0)
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
  await expect(frame.locator('.explanation')).toBeVisible()
})

test('Share leads to the figure editor, and the embedded run opens at its start @soak', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await visit(page)
  await exec(page, 'kubectl run mine --image=nginx')
  await expect(pods(page, 'mine')).toHaveCount(1)
  await page.evaluate(() => window.wheelhouse.pause())
  await chooseMenuItem(page, 'Share', 'Share this cluster')
  await page.getByRole('tab', { name: 'Embed' }).click()
  const fence = page.getByLabel('Text of the figure')
  await expect(fence).toHaveValue(/\nkubectl run mine --image=nginx\n$|^kubectl run mine --image=nginx\n$/)
  await page.screenshot({ path: test.info().outputPath('share.png') })
  await page.getByText('Use the recording').click()
  await expect(fence).toHaveValue(/^# src: #w1:/)
  const link = page.getByRole('link', { name: 'Open in the figure editor' })
  await expect(link).toBeInViewport({ ratio: 1 })
  const address = new URL((await link.getAttribute('href')) ?? '', page.url())
  expect(address.pathname).toMatch(/\/figure\.html$/)
  const source = `# to: 2:00\n${new URLSearchParams(address.hash.slice(1)).get('fence')}`
  const snippet = snippetOf('element', { source, site: new URL('./', address).href, height: 480, label: 'A run' })
  const [, attributes] = /<wheelhouse-cluster ([^>]*)>/.exec(snippet) ?? []

  await page.setViewportSize({ width: 390, height: 720 })
  const frame = await openArticle(page, `height="640" ${attributes} paused="yes" lang="ko"`)
  await expect(frame.getByRole('slider')).toHaveAttribute('max', '120000')
  await expect(pod(frame, 'mine')).toHaveCount(0)
  await call(page, 'replay')
  await expect(frame.locator('.caption-number')).toBeVisible()
  await expectAccessible(page, 'phone')
  await call(page, 'speed', 20)
  await expect(pod(frame, 'mine', 'Running')).toBeVisible()
})
