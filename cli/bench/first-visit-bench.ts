// First visits on a slow network. `first-command` lasts until the diagram shows a ready pod and `kubectl get nodes` has answered,
// `first-figure` until a figure shows its first played command, `first-still` until a page of the manual shows its first still,
// and `lesson-link` until a linked lesson can be started.
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Browser, chromium, type Page } from 'playwright'
import { drawn } from '../../e2e/drawn.ts'
import type { Comparisons } from './cold/cold-bench.ts'
import { launchOptions, looking, serveBuild, waitFor } from './in-browser.ts'
import { inBothOrders, type Measure, percentile } from './measure.ts'
import { type SlowProxy, slowProxy } from './slow-network.ts'

const firstPort = 4185
/** Lets the previous visit's processes end. */
const restMs = 1500

type Visit = { readonly seconds: number; readonly requests: number }

const [setup, play] = ['kubectl create deployment web --image=nginx', 'kubectl scale deployment web --replicas=2']
const script = new URLSearchParams([
  ['setup', ''],
  ['commands', setup],
  ['commands', play],
])

type Entrance = {
  readonly name: string
  readonly path: string
  readonly goal: number
  readonly wait: (page: Page) => Promise<unknown>
  /** The name of the entrance that the baseline takes, if it lacks this one. */
  readonly against?: string
}

const entrances: readonly Entrance[] = [
  {
    name: 'first-command',
    path: '',
    goal: 1,
    async wait(page) {
      await waitFor(page, `#diagram ${drawn.running}`)
      if ((await page.evaluate(() => window.wheelhouse?.exec('kubectl get nodes'))) !== 0)
        throw new Error('kubectl get nodes failed')
    },
  },
  {
    name: 'first-figure',
    path: `embed/?view=workload:web&seed=1#${script}`,
    goal: 1,
    wait: (page) => page.waitForFunction(() => document.body.textContent.includes('--replicas=2'), undefined, looking),
  },
  {
    name: 'first-still',
    path: 'docs/embedding.html',
    goal: 0.25,
    against: 'first-figure',
    wait: (page) =>
      page.waitForFunction(
        () => document.querySelector('.figure')?.shadowRoot?.querySelector('img')?.naturalWidth,
        undefined,
        looking,
      ),
  },
  {
    name: 'lesson-link',
    path: '?lesson=services&seed=1',
    goal: 0.9,
    wait: (page) => waitFor(page, '.lesson[data-ready=true]'),
  },
]

/** `baseline` is a built checkout of another version, or ''. */
export async function* measureFirstVisits(only: string | undefined, comparisons: Comparisons): AsyncGenerator<Measure> {
  for (const entrance of entrances)
    if (only === undefined || only === entrance.name) yield* measure(entrance, comparisons)
}

async function* measure(entrance: Entrance, { baseline, rounds = 5 }: Comparisons): AsyncGenerator<Measure> {
  const { name, goal } = entrance
  if (baseline !== '' && !existsSync(join(baseline, 'dist/index.html')))
    throw new Error(`--baseline ${baseline} has no dist/index.html: run npm run build there`)
  const browser = await chromium.launch(launchOptions())
  const servers: { readonly stop: () => void }[] = []
  try {
    const sites: { readonly proxy: SlowProxy; readonly way: Entrance; readonly visits: Visit[] }[] = []
    for (const directory of baseline === '' ? ['dist'] : ['dist', join(baseline, 'dist')]) {
      const server = await serveBuild(directory, firstPort + sites.length)
      const proxy = await slowProxy(server.address)
      servers.push(server, proxy)
      const way = (sites.length > 0 && entrances.find((one) => one.name === entrance.against)) || entrance
      sites.push({ proxy, way, visits: [] })
      // The proxy compresses each file on its first request.
      await visit(browser, proxy, way)
    }
    for (const { proxy, way, visits } of inBothOrders(sites, rounds)) visits.push(await visit(browser, proxy, way))
    const [own, base] = sites.map(({ visits }) => medianVisit(visits))
    if (own) yield* describe(name, own)
    if (!own || !base) return
    yield* describe(`${name}, baseline`, base)
    yield { name: `${name}, ratio`, value: own.seconds / base.seconds, unit: '×', goal }
  } finally {
    for (const server of servers) server.stop()
    await browser.close()
  }
}

function* describe(name: string, { seconds, requests }: Visit): Generator<Measure> {
  yield { name: `${name}: time`, value: seconds, unit: 's', goal: null }
  yield { name: `${name}: requests`, value: requests, unit: '', goal: null }
}

async function visit(browser: Browser, proxy: SlowProxy, { path, wait }: Entrance): Promise<Visit> {
  const viewport = { width: 1366, height: 650 }
  const context = await browser.newContext({ viewport, locale: 'en-US', serviceWorkers: 'block' })
  const page = await context.newPage()
  const [startMs, countBefore] = [performance.now(), proxy.count()]
  await page.goto(proxy.address + path)
  await wait(page)
  const result = { seconds: (performance.now() - startMs) / 1000, requests: proxy.count() - countBefore }
  await context.close()
  await sleep(restMs)
  return result
}

function medianVisit(visits: readonly Visit[]): Visit {
  const median = (key: keyof Visit): number =>
    percentile(
      visits.map((each) => each[key]).sort((a, b) => a - b),
      0.5,
    )
  return { seconds: median('seconds'), requests: median('requests') }
}
