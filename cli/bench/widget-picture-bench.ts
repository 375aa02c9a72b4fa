// The time from scrolling a widget into view until it shows its cluster, on a first visit.
// It is the median of three visits, and includes the 250 ms that a widget waits before it starts.
import { existsSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Browser, chromium } from 'playwright'
import { drawn } from '../../e2e/drawn.ts'
import { figures } from '../../embed/article/figures.ts'
import { markupOf } from '../../embed/article/markup.ts'
import { percentile } from './frame-gaps.ts'
import { launchOptions, serveBuild } from './in-browser.ts'
import { type Measure, noSlowerGoal } from './measure.ts'
import { slowProxy } from './slow-network.ts'

const firstPort = 4183
const visitCount = 3
/** Lets the frame's own page load, and the previous visit's processes end. */
const restMs = 500

/** `needs` is a directory of the builds that can show it. `goal` limits the ratio to the baseline. */
type Kind = { readonly name: string; readonly markup: string; readonly needs: string; readonly goal: number | null }

const kinds: readonly Kind[] = [
  { name: 'plain', markup: '<wheelhouse-cluster></wheelhouse-cluster>', needs: 'embed', goal: null },
  {
    name: 'script',
    markup: `<wheelhouse-cluster><script type="text/x-shellscript">
      kubectl create deployment web --image=nginx --replicas=3
    </script></wheelhouse-cluster>`,
    needs: 'embed',
    goal: noSlowerGoal,
  },
  // Release 0.2.0 has neither focused views nor setup blocks.
  { name: 'figure', markup: markupOf(figures.rollout, 'en', 'A figure'), needs: 'how-kubernetes-works', goal: null },
]

/** `baseline` is a built checkout of another version, or ''. */
export async function* measureWidgetPicture(
  only: string | undefined,
  { baseline }: { readonly baseline: string },
): AsyncGenerator<Measure> {
  if (only !== undefined && only !== 'widget-picture') return
  if (baseline !== '' && !existsSync(join(baseline, 'dist/index.html')))
    throw new Error(`--baseline ${baseline} has no dist/index.html: run npm run build there`)
  const browser = await chromium.launch(launchOptions())
  const host = createServer(({ url = '' }, response) => {
    const query = new URLSearchParams(url.slice(1))
    const { markup = '' } = kinds.find(({ name }) => name === query.get('kind')) ?? {}
    response.writeHead(200, { 'content-type': 'text/html' }).end(`<!doctype html><div style="height: 1000px"></div>
      <script type="module" src="${query.get('site')}embed/wheelhouse-cluster.js"></script>${markup}`)
  })
  const servers: { readonly stop: () => void }[] = [{ stop: () => host.close() }]
  try {
    await new Promise<void>((resolve) => host.listen(0, '127.0.0.1', resolve))
    const networks = { local: [] as string[], slow: [] as string[] }
    for (const directory of baseline === '' ? ['dist'] : ['dist', join(baseline, 'dist')]) {
      const server = await serveBuild(directory, firstPort + networks.local.length)
      const proxy = await slowProxy(server.address)
      servers.push(server, proxy)
      networks.local.push(server.address)
      networks.slow.push(proxy.address)
    }
    const article = `http://localhost:${(host.address() as AddressInfo).port}/`
    for (const kind of kinds)
      for (const [network, sites] of Object.entries(networks)) {
        const urls = sites.map((site) => `${article}?${new URLSearchParams({ site, kind: kind.name })}`)
        const isComparable = existsSync(join(baseline, 'dist', kind.needs))
        yield* compare(
          browser,
          `widget picture, ${kind.name}, ${network}`,
          isComparable ? urls : urls.slice(0, 1),
          kind.goal,
        )
      }
  } finally {
    for (const server of servers) server.stop()
    await browser.close()
  }
}

/** Visits the builds in turns. The median drops the first visit if it was slower, as when the proxy compressed its files. */
async function* compare(
  browser: Browser,
  name: string,
  urls: readonly string[],
  goal: number | null,
): AsyncGenerator<Measure> {
  const times = urls.map((): number[] => [])
  for (let round = 0; round < visitCount; round++)
    for (const [index, url] of urls.entries()) times[index]?.push(await secondsToPicture(browser, url))
  const [own, base] = times.map((each) =>
    percentile(
      each.sort((a, b) => a - b),
      0.5,
    ),
  )
  if (own !== undefined) yield { name, value: own, unit: 's', goal: null }
  if (own === undefined || base === undefined) return
  yield { name: `${name}: baseline`, value: base, unit: 's', goal: null }
  yield { name: `${name}: ratio`, value: own / base, unit: '×', goal }
}

async function secondsToPicture(browser: Browser, url: string): Promise<number> {
  const viewport = { width: 1366, height: 650 }
  const context = await browser.newContext({ viewport, locale: 'en-US', serviceWorkers: 'block' })
  const page = await context.newPage()
  page.setDefaultTimeout(120_000)
  await page.goto(url)
  const frame = page.frameLocator('iframe')
  await frame.locator('.poster').waitFor({ state: 'attached' })
  await sleep(restMs)
  // Timed in the frame, because Playwright's own waiting polls too rarely.
  const shown = frame.locator('body').evaluate(
    (body, picture) =>
      new Promise<number>((resolve) => {
        new MutationObserver(() => {
          if (body.querySelector(picture)) requestAnimationFrame(() => resolve(Date.now()))
        }).observe(body, { childList: true, subtree: true })
      }),
    `#diagram ${drawn.pod({ look: 'ready' })}, .view-stage > *`,
  )
  await sleep(restMs)
  const seenAtMs = await page.evaluate(() => {
    document.querySelector('wheelhouse-cluster')?.scrollIntoView()
    return Date.now()
  })
  const seconds = ((await shown) - seenAtMs) / 1000
  await context.close()
  return seconds
}
