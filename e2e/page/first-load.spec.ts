import { clusterIsUp, expect, test } from '../visit.ts'
import { pinFirstSeed } from './pin-first-seed.ts'
import { watchDownloads } from './watch-downloads.ts'

/** Everything until the first command answers, with 15% to spare on a slow machine, where more panels have loaded by then. */
const budgets = { page: { kib: 1430, requests: 83 }, widget: { kib: 1600, requests: 94 } }

test('the first load is small: no editor, terminal or schema before they are needed', { tag: '@core' }, async ({
  page,
}) => {
  /** Response bodies, by file name. */
  const loaded = new Map<string, string>()
  page.on('response', async (response) => {
    const name = new URL(response.url()).pathname.split('/').at(-1) ?? ''
    if (!/\.(js|json)$/.test(name)) return
    // A response that is in flight when the page closes has no body.
    const text = await response.text().catch(() => undefined)
    if (text !== undefined) loaded.set(name, text)
  })
  // Run at real-time speed, because later activity is not part of the first load. No clicks either: opening a menu loads its
  // code.
  await page.goto('?seed=1')
  await clusterIsUp(page)
  await page.evaluate(() => window.wheelhouse.setSpeed(1))
  await page.waitForTimeout(1500)
  const names = [...loaded.keys()]
  expect(names.join('\n')).not.toMatch(/code-editor|monaco|terminal-screen|schema\.json|yaml\.worker|fake-cluster/)
  // A WebAssembly module as base64, or the code that drives the JavaScript engine.
  expect(names.filter((name) => /AGFzbQE|RuntimeSetMaxStackSize/.test(loaded.get(name) ?? ''))).toEqual([])
})

test('a first visit and its first command stay within the budget @always', { tag: '@isolated' }, async ({ page }) => {
  const expectWithin = watchDownloads(page)
  const names = new Set<string>()
  page.on('request', (request) => names.add(request.url().split('/').at(-1) ?? ''))
  // A first visit draws its seed, and a rare race would load one more part.
  await pinFirstSeed(page)
  await page.goto('./')
  await clusterIsUp(page)
  expect(await page.evaluate(() => window.wheelhouse.exec('kubectl get nodes'))).toBe(0)
  const chunks = [...names].flatMap((name) => /^(.+)-[\w-]{8}\.worker\.js$/.exec(name)?.[1] ?? [])
  await expectWithin(budgets.page)
  // The cluster stands still while a file loads. Add the module of any other to build/chunk-groups.ts.
  expect(chunks.sort()).toEqual(['first', 'laptop', 'rolldown-runtime', 'workload'])
})

test('a figure stays within the budget, and like a link to a lesson requests the worker’s files early @always', {
  tag: '@isolated',
}, async ({ page }) => {
  const expectWithin = watchDownloads(page)
  const isOfWorker = (url: string) => url.endsWith('.worker.js')
  let requested: string[] = []
  page.on('request', (request) => requested.push(request.url()))
  const lateFiles = async () => {
    const early = await page
      .locator('link[rel=prefetch]')
      .evaluateAll((links) => links.map((link) => (link as HTMLLinkElement).href))
    expect(requested.filter(isOfWorker).length).toBeGreaterThan(5)
    return requested.filter((url) => isOfWorker(url) && !early.includes(url))
  }
  const commands = ['kubectl create deployment web --image=nginx', 'kubectl scale deployment web --replicas=2']
  await page.goto(
    `embed/?view=workload:web&seed=1#setup=&${new URLSearchParams(commands.map((line) => ['commands', line]))}`,
  )
  await expect(page.getByText('--replicas=2').first()).toBeVisible({ timeout: 60_000 })
  expect(await lateFiles()).toEqual([])
  await expect(page.getByText('deployment.apps/web scaled').first()).toBeAttached()
  await expectWithin(budgets.widget)

  requested = []
  await page.goto('?lesson=services&seed=1')
  await page.locator('.lesson[data-ready=true]').waitFor({ timeout: 60_000 })
  // Add the module of any other to build/chunk-files.ts.
  expect(await lateFiles()).toEqual([])
})

test('the untouched first screen pauses while its tab is hidden', { tag: '@isolated' }, async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const setHidden = (isHidden: boolean) =>
    page.evaluate((value) => {
      Object.defineProperty(document, 'hidden', { value, configurable: true })
      document.dispatchEvent(new Event('visibilitychange'))
    }, isHidden)
  await page.goto('./')
  await expect(button('Delete a pod')).toBeEnabled({ timeout: 60_000 })
  await setHidden(true)
  await expect(button('Play')).toBeVisible()
  await setHidden(false)
  await expect(button('Pause')).toBeVisible()
  await setHidden(true)
  await expect(button('Play')).toBeVisible()
  // An action ends the first screen, and its run goes on in the background.
  expect(await page.evaluate(() => window.wheelhouse.exec('kubectl get nodes'))).toBe(0)
})
