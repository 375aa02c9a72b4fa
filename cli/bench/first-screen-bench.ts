// What the first screen costs while nobody touches it, and how long Auto speed takes to show a pasted application.
// `first-story` deletes its pod. `hidden-tab` starts 45 s after another tab has covered the page. `auto-speed` applies the 12-service demo, and waits until
// 30 virtual seconds have been shown. `frame-gaps` times the frames while 300 pods are replaced, and `pod-memory` weighs 1,000.

import { join } from 'node:path'
import { type Browser, chromium, type Page } from 'playwright'
import type { Comparisons } from './cold/cold-bench.ts'
import { demoManifest } from './demo-bench.ts'
import { frameGaps } from './frame-gaps.ts'
import { launchOptions, rendererCpuMs, serveBuild } from './in-browser.ts'
import { inBothOrders, type Measure, median } from './measure.ts'
import { rendererMegabytes } from './process-memory.ts'

const firstPort = 4181
const idleMs = 15_000
/** The editor has loaded by then. */
const settleMs = 5000
/** In virtual time. The demo's pods are Ready by then. */
const demoMs = 30_000

const measurements = [
  { name: 'first-screen: renderer CPU', unit: '% core', goal: 1, rounds: 3, query: '', measure: idlePercent },
  { name: 'first-story: renderer CPU', unit: 'ms', goal: 1.1, rounds: 3, query: '', measure: firstStoryCpuMs },
  { name: 'first-story: length', unit: 's', goal: 1.2, rounds: 1, query: '', measure: firstStorySeconds },
  { name: 'hidden-tab: renderer CPU', unit: '% core', goal: null, rounds: 1, query: '', measure: hiddenPercent },
  { name: 'auto-speed: 12 services', unit: 's', goal: 1, rounds: 1, query: '?seed=1', measure: secondsToShowDemo },
  {
    name: 'frame-gaps: mean in a rollout of 300 pods',
    unit: 'ms',
    goal: 1.05,
    rounds: 3,
    query: '?seed=1',
    measure: rolloutGapMs,
  },
  {
    name: 'pod-memory: renderers with 1,000 pods',
    unit: 'MB',
    goal: 1.1,
    rounds: 1,
    query: '?seed=1&workers=10',
    measure: megabytesWithPods,
  },
] as const

/** `baseline` is a built checkout of another version, or ''. */
export async function* measureFirstScreen(
  only: string | undefined,
  { baseline, rounds }: Comparisons,
): AsyncGenerator<Measure> {
  const directories = baseline === '' ? ['dist'] : ['dist', join(baseline, 'dist')]
  for (const measurement of measurements) {
    const { name, unit, goal } = measurement
    if (only !== undefined && !name.startsWith(`${only}:`)) continue
    const [own = 0, base] = await medians(measurement, directories, rounds ?? measurement.rounds)
    yield { name, value: own, unit, goal: null }
    if (base !== undefined) yield { name: `${name} / baseline`, value: own / base, unit: '×', goal }
  }
}

/** The builds take turns, each in a new browser context. */
async function medians(
  { query, measure }: (typeof measurements)[number],
  directories: readonly string[],
  rounds: number,
): Promise<number[]> {
  const sites: { readonly address: string; readonly stop: () => void; readonly values: number[] }[] = []
  const browser = await chromium.launch(launchOptions())
  try {
    for (const directory of directories)
      sites.push({ ...(await serveBuild(directory, firstPort + sites.length)), values: [] })
    for (const { address, values } of inBothOrders(sites, rounds)) {
      const page = await browser.newPage({
        viewport: { width: 1366, height: 650 },
        locale: 'en-US',
        serviceWorkers: 'block',
      })
      await page.goto(address + query)
      await page.locator('.time-track').waitFor({ timeout: 120_000 })
      values.push(await measure(page, browser))
      await page.close()
    }
    return sites.map(({ values }) => median(values))
  } finally {
    for (const { stop } of sites) stop()
    await browser.close()
  }
}

/** From Delete a pod until the first puzzle is offered. */
async function firstStorySeconds(page: Page): Promise<number> {
  await page.getByRole('button', { name: 'Delete a pod' }).click()
  const startMs = performance.now()
  await page.getByRole('button', { name: 'Play the first puzzle' }).waitFor({ timeout: 120_000 })
  return (performance.now() - startMs) / 1000
}

async function firstStoryCpuMs(page: Page, browser: Browser): Promise<number> {
  await page.waitForTimeout(settleMs)
  const beforeMs = await rendererCpuMs(browser)
  await firstStorySeconds(page)
  return (await rendererCpuMs(browser)) - beforeMs
}

async function idlePercent(page: Page, browser: Browser): Promise<number> {
  await page.waitForTimeout(idleMs)
  const beforeMs = await rendererCpuMs(browser)
  await page.waitForTimeout(idleMs)
  return (100 * ((await rendererCpuMs(browser)) - beforeMs)) / idleMs
}

/** Playwright keeps its own pages visible, so two tabs are opened outside its contexts. */
async function hiddenPercent(page: Page, browser: Browser): Promise<number> {
  const session = await browser.newBrowserCDPSession()
  const url = page.url()
  await page.goto('about:blank')
  const tab = await session.send('Target.createTarget', { url })
  await page.waitForTimeout(idleMs)
  const cover = await session.send('Target.createTarget', { url: 'about:blank' })
  // The renderer has a burst of work in the first half minute after it is hidden.
  await page.waitForTimeout(2 * idleMs)
  const percent = await idlePercent(page, browser)
  const reply = new Promise<{ message: string }>((resolve) => session.once('Target.receivedMessageFromTarget', resolve))
  const params = { expression: 'document.hidden && wheelhouse.now() > 0' }
  const message = JSON.stringify({ id: 1, method: 'Runtime.evaluate', params })
  await session.send('Target.sendMessageToTarget', { ...(await session.send('Target.attachToTarget', tab)), message })
  if (!(await reply).message.includes('"value":true')) throw new Error('this browser did not hide the tab')
  for (const target of [tab, cover]) await session.send('Target.closeTarget', target)
  return percent
}

/** The mean, because a percentile is always a multiple of the screen's refresh interval. */
async function rolloutGapMs(page: Page): Promise<number> {
  await page.evaluate(async () => {
    await window.wheelhouse?.setSpeed(50)
    await window.wheelhouse?.exec(
      'kubectl create deployment bench --image=nginx --replicas=300 && kubectl rollout status deployment/bench',
    )
    await window.wheelhouse?.setSpeed(1)
    await window.wheelhouse?.exec('kubectl rollout restart deployment/bench')
  })
  const gaps = await frameGaps(page, 10_000)
  return gaps.reduce((sum, gap) => sum + gap, 0) / gaps.length
}

async function megabytesWithPods(page: Page, browser: Browser): Promise<number> {
  await page.evaluate(async () => {
    await window.wheelhouse?.setSpeed(50)
    await window.wheelhouse?.exec(
      'kubectl create deployment bench --image=nginx --replicas=1000 && kubectl rollout status deployment/bench',
    )
    await window.wheelhouse?.pause()
  })
  await page.requestGC()
  return rendererMegabytes(browser)
}

async function secondsToShowDemo(page: Page): Promise<number> {
  const nowMs = (): Promise<number> => page.evaluate(() => window.wheelhouse?.now() ?? 0)
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.evaluate((text) => navigator.clipboard.writeText(text), demoManifest())
  await page.locator('.editor-code').hover()
  await page.locator('.editor-host .view-lines').click()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('ControlOrMeta+v')
  await page.locator('.editor-host').getByText('initialDelaySeconds').first().waitFor()
  await page.getByRole('button', { name: 'Apply', exact: true }).click()
  const [startMs, untilMs] = [performance.now(), (await nowMs()) + demoMs]
  const autoplay = page.getByRole('button', { name: /^(Play the steps|Autoplay)$/ }).first()
  while ((await nowMs()) < untilMs) {
    if (await autoplay.isVisible()) await autoplay.click()
    await page.waitForTimeout(200)
  }
  const seconds = (performance.now() - startMs) / 1000
  const check = 'test "$(kubectl get deployments | grep -c 1/1)" = 12'
  if ((await page.evaluate((line) => window.wheelhouse?.exec(line), check)) !== 0)
    throw new Error('the demo is not Ready')
  return seconds
}
