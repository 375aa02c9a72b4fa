// A cluster embedded in a third-party article: on another origin, with only the element's script.
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { gzipSync } from 'node:zlib'
import type { Page } from '@playwright/test'
import type { Recording } from '../../workers/contract/recording.ts'
import { drawn } from '../drawn.ts'
import { expect, test } from '../visit.ts'

const kibibyte = 1024
const manifest = `apiVersion: v1
kind: Pod
metadata: { name: hello }
spec: { containers: [{ name: web, image: nginx }] }`

type Cluster = HTMLElement & { call(verb: string, ...args: unknown[]): Promise<unknown> }

let article: Server
let written = ''

test.use({ hasFullSurface: true })

test.beforeAll(async () => {
  article = createServer((_, response) => response.writeHead(200, { 'content-type': 'text/html' }).end(written))
  await new Promise<void>((resolve) => article.listen(0, '127.0.0.1', resolve))
})
test.afterAll(() => article.close())

/** Opens an article on another origin with an element that has these attributes, `above` px below its top. */
async function read(page: Page, baseURL: string | undefined, attributes: string, above: number) {
  written = `<!doctype html><html lang="en"><title>An article</title><body><div style="height: ${above}px"></div>
    <script type="module" src="${baseURL}embed/wheelhouse-cluster.js"></script>
    <wheelhouse-cluster ${attributes}></wheelhouse-cluster><div style="height: 2000px"></div>`
  await page.goto(`http://localhost:${(article.address() as AddressInfo).port}/`)
  await page.evaluate(() => {
    const heard: string[] = []
    Object.assign(window, { heard })
    for (const name of ['ready', 'event', 'step', 'height', 'error'])
      document.querySelector('wheelhouse-cluster')?.addEventListener(name, () => heard.push(name))
  })
}

const heard = (page: Page) => page.evaluate(() => (window as unknown as { heard: string[] }).heard)
const call = (page: Page, verb: string, ...args: unknown[]) =>
  page.evaluate(
    ([name, ...rest]) => (document.querySelector('wheelhouse-cluster') as Cluster).call(name as string, ...rest),
    [verb, ...args],
  )

test('an embedded cluster loads only once visible, and can then be controlled by the article @core', async ({
  page,
  baseURL,
}) => {
  const loaded = new Map<string, string>()
  page.on('response', async (response) => {
    const name = new URL(response.url()).pathname.split('/').at(-1) ?? ''
    if (!name.endsWith('.js')) return
    // A response that is in flight when the page closes has no body.
    const text = await response.text().catch(() => undefined)
    if (text !== undefined) loaded.set(name, text)
  })
  await read(page, baseURL, 'seed="1" lang="en"', 1600)
  await page.waitForTimeout(1500)
  expect([...loaded.keys()].filter((name) => /^(cluster\.worker|run-)/.test(name))).toEqual([])
  expect(gzipSync(loaded.get('wheelhouse-cluster.js') ?? '', { level: 9 }).length).toBeLessThan(2 * kibibyte)
  expect(
    gzipSync(await (await page.request.get('embed/wheelhouse-cluster.host.js')).body(), { level: 9 }).length,
  ).toBeLessThan(5 * kibibyte)

  await page.mouse.wheel(0, 1500)
  await expect.poll(() => heard(page), { timeout: 60_000 }).toContain('ready')

  expect(await call(page, 'apply', manifest)).toMatchObject([{ outcome: 'created', name: 'hello' }])
  await call(page, 'speed', 20)
  await expect.poll(() => call(page, 'state')).toMatchObject({ seed: 1, pods: { Running: 12 } })
  await expect(page.frameLocator('iframe').locator(drawn.pod({ name: 'hello', status: 'Running' }))).toBeVisible()
  expect(await heard(page)).toContain('event')
  await call(page, 'speed', 'auto')
  await expect.poll(() => call(page, 'state')).toMatchObject({ speed: 'story' })
  await call(page, 'pause')
  await expect.poll(() => call(page, 'state')).toMatchObject({ playing: false })
  await expect(call(page, 'speed', 1e9)).rejects.toThrow('a number from 0.01 to 1000 is needed')
})

test('the widget captures neither the scroll wheel nor the focus', async ({ page, baseURL }) => {
  await read(page, baseURL, 'seed="1" lang="en"', 100)
  await expect.poll(() => heard(page), { timeout: 60_000 }).toContain('ready')
  expect(await page.evaluate(() => document.activeElement?.tagName)).toBe('BODY')
  await page.mouse.move(500, 350)
  await page.mouse.wheel(0, 300)
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(200)
})

test('the widget runs in a sandboxed frame without origin or storage, and starts on click', { tag: '@always' }, async ({
  page,
  baseURL,
}) => {
  await read(page, baseURL, 'sandbox="allow-scripts" start="click" theme="dark" lang="ko" view="diagram,terminal"', 20)
  const frame = page.frameLocator('iframe')
  await frame.getByRole('button').click()
  await expect.poll(() => heard(page), { timeout: 60_000 }).toContain('ready')
  await frame.getByRole('tab', { name: '터미널' }).click()
  await expect(frame.locator('.xterm-rows')).toContainText('user@laptop')
  expect(await call(page, 'exec', 'kubectl get nodes')).toBe(0)
  await expect(frame.locator('.xterm-rows')).toContainText('worker-3')
})

test('the widget sleeps after a while off screen, and resumes unchanged when visible or called @soak', async ({
  page,
  baseURL,
}) => {
  await read(page, baseURL, 'seed="1" lang="en"', 20)
  await expect.poll(() => heard(page), { timeout: 60_000 }).toContain('ready')
  await call(page, 'apply', manifest)
  await call(page, 'speed', 20)
  const frame = page.frameLocator('iframe')
  await expect(frame.locator(drawn.pod({ name: 'hello', status: 'Running' }))).toBeVisible()
  await page.mouse.wheel(0, 1500)
  await expect(frame.locator('.poster')).toBeAttached({ timeout: 20_000 })
  await expect(frame.locator('#diagram')).toHaveCount(0)
  await expect(frame.locator('.poster-picture')).toHaveAttribute('src', /worker-3/)

  expect(await call(page, 'state')).toMatchObject({ seed: 1, speed: 20, pods: { Running: 12 } })
  await expect(frame.locator('.poster')).toBeAttached({ timeout: 20_000 })
  await page.mouse.wheel(0, -1500)
  await expect(frame.locator(drawn.pod({ name: 'hello', status: 'Running' }))).toBeVisible()
  await expect.poll(() => call(page, 'state')).toMatchObject({ playing: true })
})

test('a link transfers a run between articles, and a broken link is reported @soak', async ({ page, baseURL }) => {
  await read(page, baseURL, 'seed="7" lang="en"', 20)
  await expect.poll(() => heard(page), { timeout: 60_000 }).toContain('ready')
  await call(page, 'apply', manifest)
  await call(page, 'seek', 40_000)
  const { link } = (await call(page, 'export')) as { link: string }
  await read(page, baseURL, `src="${baseURL}embed/${link}" view="diagram" lang="en"`, 20)
  await expect.poll(() => heard(page), { timeout: 60_000 }).toContain('ready')
  await expect(page.frameLocator('iframe').locator(drawn.pod({ name: 'hello' }))).toBeVisible()
  expect(await call(page, 'state')).toMatchObject({ seed: 7 })
  await expect(call(page, 'load', '#w1:!')).rejects.toThrow()
  expect(await call(page, 'load', link)).toBe('same')

  await read(page, baseURL, `src="${baseURL}embed/#w1:nonsense" lang="en"`, 20)
  await expect(page.frameLocator('iframe').getByRole('button')).toContainText('Its link was cut off')
})

test('every released attribute, view, verb and event works', { tag: '@always' }, async ({ page, baseURL }) => {
  const views = {
    terminal: '.xterm-rows',
    diagram: '#diagram',
    objects: '.objects',
    inspector: '.inspector',
    trace: '.trace-panel',
    editor: '.editor',
  }
  // Narrow enough for every view to be a tab.
  await page.setViewportSize({ width: 690, height: 700 })
  const attributes =
    'lang="en" theme="dark" start="seen" seed="5" workers="2" topology="stacked" speed="3" paused="yes"'
  await read(page, baseURL, `view="${Object.keys(views)}" ${attributes} height="400" label="Demo"`, 20)
  await expect.poll(() => heard(page), { timeout: 60_000 }).toContain('ready')
  await expect(page.getByTitle('Demo')).toHaveCSS('height', '400px')
  const frame = page.frameLocator('iframe')
  await expect(frame.locator('html')).toHaveAttribute('data-theme', 'dark')
  for (const [index, selector] of Object.values(views).entries()) {
    await frame.getByRole('tablist').first().getByRole('tab').nth(index).click()
    await expect(frame.locator(selector)).toBeVisible()
  }
  expect(await call(page, 'step')).toEqual({
    version: 1,
    nowMs: expect.any(Number),
    playing: false,
    speed: 3,
    seed: 5,
    booted: true,
    pods: { Running: expect.any(Number) },
  })
  await expect.poll(() => heard(page)).toContain('step')
  const { recording } = (await call(page, 'export')) as { recording: Recording }
  const roles = recording.topology.machines.map(({ role }) => role)
  expect(roles.filter((role) => role === 'worker')).toHaveLength(2)
  expect(roles.filter((role) => role === 'control-plane')).toHaveLength(3)
  await call(page, 'play')
  await expect.poll(() => call(page, 'state')).toMatchObject({ playing: true })
})

test('a plain widget has the stock poster, and a height that follows its width', async ({ page, baseURL }) => {
  await read(page, baseURL, 'start="click" theme="light" height="auto"', 20)
  const poster = page.frameLocator('iframe').getByRole('img')
  await expect(poster).toHaveAttribute('src', `${baseURL}poster-light.svg`)
  await expect(poster).toHaveJSProperty('naturalWidth', 1080)
  await expect(page.locator('iframe')).toHaveCSS('height', '720px')
  await page.setViewportSize({ width: 400, height: 900 })
  await expect(page.locator('iframe')).toHaveCSS('height', '640px')
  // As a widget of a later protocol version would.
  await poster.evaluate(() => parent.postMessage({ type: 'wheelhouse:hello', version: 2 }, '*'))
  await expect.poll(() => heard(page)).toEqual(expect.arrayContaining(['height', 'error']))
})

test('the author’s poster is shown, and nothing runs before a click @always', { tag: '@isolated' }, async ({
  page,
  baseURL,
}) => {
  await read(page, baseURL, `start="click" loop poster="${baseURL}icon.svg"`, 20)
  const frame = page.frameLocator('iframe')
  await expect(frame.getByRole('img')).toHaveAttribute('src', `${baseURL}icon.svg`)
  await expect(frame.getByRole('img')).not.toHaveJSProperty('naturalWidth', 0)
  // A poster without an image starts its cluster 250 ms after it is seen.
  await page.waitForTimeout(1000)
  expect(page.workers()).toEqual([])
  const scripts: string[] = []
  page.on('request', (request) => scripts.push(request.url()))
  await frame.getByRole('button').click()
  await expect(frame.locator('.cluster-description')).toBeAttached({ timeout: 60_000 })
  await expect(frame.locator('#announcements')).toBeEmpty()
  // Nothing has happened yet, and there is no placeholder.
  await expect(frame.locator('.caption')).toHaveCount(0)
  expect(scripts.filter((url) => /\/app-[^/]*\.js$/.test(url))).toEqual([])
})

test('a poster that cannot be loaded leaves a button that starts the cluster', async ({
  page,
  baseURL,
  pageErrors,
}) => {
  pageErrors.allow(/404.*\/missing\.png\)/)
  await read(page, baseURL, `start="click" poster="${baseURL}missing.png"`, 20)
  const frame = page.frameLocator('iframe')
  await expect(frame.getByRole('button')).toBeVisible()
  await expect(frame.locator('img')).toHaveCount(0)
})

test('the widget says that the host’s policy forbids WebAssembly', { tag: ['@soak', '@isolated'] }, async ({
  page,
  baseURL,
}) => {
  await page.route(/cluster\.worker/, async (route) => {
    const headers = { 'content-type': 'text/javascript', 'content-security-policy': "script-src 'self'" }
    await route.fulfill({ response: await route.fetch(), headers })
  })
  await read(page, baseURL, 'seed="1" lang="en" speed="10"', 0)
  await expect.poll(() => heard(page), { timeout: 60_000 }).toContain('ready')
  await call(page, 'exec', 'kubectl run js --image=node:24-alpine -- node -p 1')
  await expect(page.frameLocator('iframe').getByText(/need WebAssembly/)).toBeVisible({ timeout: 40_000 })
})
