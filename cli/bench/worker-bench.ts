// The cluster where people meet it: in the page's Web Worker, playing at 100×, with the past that it keeps and the frames that
// it sends. Chromium's own trace says what each task of the worker's thread took; the engine's helper threads are not in that.
import type { Browser } from 'playwright'
import { percentile } from './frame-gaps.ts'
import { address, inBrowser, viewport } from './in-browser.ts'
import type { Measure } from './measure.ts'

/** Of the Trace Event Format, where `tdur` is processor time of the thread in µs. */
type TraceEvent = {
  readonly name: string
  readonly pid: number
  readonly tid: number
  readonly tdur?: number
  readonly args?: { readonly name?: string }
}

export async function* measureWorker(only: string | undefined): AsyncGenerator<Measure> {
  for (const [nodes, pods, goalSeconds] of [
    [100, 1000, 1.5],
    [1000, 10_000, 30],
  ] as const) {
    const name = `worker: ${pods} on ${nodes} nodes`
    if (only !== undefined && !name.includes(only)) continue
    yield* inBrowser('dist', async function* (browser) {
      const { bootSeconds, slices } = await startPods(browser, nodes, pods)
      const seconds = slices.reduce((sum, ms) => sum + ms, 0) / 1000
      yield { name: `${name}: nodes up after`, value: bootSeconds, unit: 's', goal: null }
      yield { name: `${name}: processor time`, value: seconds, unit: 's', goal: goalSeconds }
      yield { name: `${name}: slice, p99`, value: percentile(slices, 0.99), unit: 'ms', goal: null }
      yield { name: `${name}: longest slice`, value: slices.at(-1) ?? 0, unit: 'ms', goal: 12 }
    })
  }
}

async function startPods(browser: Browser, nodes: number, pods: number) {
  const page = await browser.newPage({ viewport, serviceWorkers: 'block' })
  const exec = async (line: string) => {
    if ((await page.evaluate((text) => window.wheelhouse?.exec(text), line)) !== 0) throw new Error(`failed: ${line}`)
  }
  await page.goto(`${address}?seed=1&workers=${nodes}`)
  await page.locator('.time-track').waitFor({ timeout: 300_000 })
  const bootSeconds = await page.evaluate(() => performance.now() / 1000)
  await page.evaluate(() => window.wheelhouse?.setSpeed(100))
  await browser.startTracing(page, { categories: ['-*', 'toplevel'] })
  await exec(`kubectl create deployment bench --image=nginx:1.27 --replicas=${pods}`)
  await exec('kubectl rollout status deployment/bench')
  await page.evaluate(() => window.wheelhouse?.pause())
  return { bootSeconds, slices: slicesOfWorker(JSON.parse(String(await browser.stopTracing())).traceEvents) }
}

/** Processor time in ms of each task, the shortest first. */
function slicesOfWorker(events: readonly TraceEvent[]): readonly number[] {
  const thread = events.find(({ name, args }) => name === 'thread_name' && args?.name === 'DedicatedWorker thread')
  const tasks = events.filter(
    ({ name, pid, tid }) => name === 'ThreadControllerImpl::RunTask' && pid === thread?.pid && tid === thread.tid,
  )
  if (tasks.length === 0) throw new Error("Chromium's trace has no tasks of a worker")
  return tasks.map(({ tdur = 0 }) => tdur / 1000).sort((a, b) => a - b)
}
