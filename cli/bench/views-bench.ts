// Frame gaps in each focused view with traffic on, as a ratio to those of the diagram during the same rollout without traffic.
import type { Browser } from 'playwright'
import { frameGaps, percentile } from './frame-gaps.ts'
import { address, inBrowser, viewport } from './in-browser.ts'
import type { Measure } from './measure.ts'

type Scripting = Record<string, (...args: readonly unknown[]) => Promise<unknown>>

const views = [
  'workload:shop',
  'service:shop',
  'pod:site',
  'storage:data',
  'scheduler:site',
  'node:worker-1',
  'apiserver',
  'etcd',
  'apply:pvc/data',
]
const claim = {
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'data' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
}
const setup = `kubectl create deployment shop --image=example/shop:1 --replicas=100
kubectl expose deployment shop --port 80 --target-port 8080; kubectl run site --image=nginx
echo '${JSON.stringify(claim)}' | kubectl apply -f -`

export async function* measureViews(only: string | undefined): AsyncGenerator<Measure> {
  if (only === undefined || only === 'views') yield* inBrowser('dist', measureInPage)
  if (only === undefined || only === 'map') yield* inBrowser('dist', measureMap)
}

async function openPage(browser: Browser) {
  const page = await browser.newPage({ viewport, serviceWorkers: 'block' })
  await page.goto(`${address}?seed=1`)
  await page.waitForFunction(() => window.wheelhouse)
  const call = (method: string, ...args: readonly unknown[]): Promise<unknown> =>
    page.evaluate(([name, values]) => (window.wheelhouse as unknown as Scripting)[name]?.(...values), [
      method,
      args,
    ] as const)
  return { page, call }
}

/** Each service has two pods, and names up to three later ones. */
function services(count: number): string {
  const items = Array.from({ length: count }, (_, index) => {
    const metadata = { name: `service-${index}`, labels: { app: `service-${index}` } }
    const env = [2 * index + 1, 2 * index + 2, 2 * index + 4]
      .filter((other) => other < count)
      .map((other) => ({ name: `URL_${other}`, value: `http://service-${other}` }))
    const template = {
      metadata: { labels: metadata.labels },
      spec: { containers: [{ name: 'web', image: 'nginx', env }] },
    }
    return [
      {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata,
        spec: { replicas: 2, selector: { matchLabels: metadata.labels }, template },
      },
      { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: metadata.labels, ports: [{ port: 80 }] } },
    ]
  }).flat()
  return JSON.stringify({ apiVersion: 'v1', kind: 'List', items })
}

async function* measureMap(browser: Browser): AsyncGenerator<Measure> {
  const { page, call } = await openPage(browser)
  await call('setSpeed', 20)
  await call('exec', `echo '${services(25)}' | kubectl apply -f -`)
  await call('chaos', { type: 'traffic', target: 'service/default/service-0', perSecond: 20 })
  const duringRollouts = async (view: string): Promise<number> => {
    await call('show', view)
    await call('setSpeed', 20)
    await call('exec', 'kubectl rollout status deployment')
    await call('setSpeed', 1)
    await call('exec', 'kubectl rollout restart deployment')
    return percentile(await frameGaps(page, 6000), 0.95)
  }
  const baselineMs = await duringRollouts('diagram')
  yield { name: 'map: diagram while 25 services roll out, frame gap p95', value: baselineMs, unit: 'ms', goal: null }
  const value = Math.round((10 * (await duringRollouts('app'))) / baselineMs) / 10
  yield { name: 'map: the same on the map, against the diagram', value, unit: '×', goal: 1 }
}

async function* measureInPage(browser: Browser): AsyncGenerator<Measure> {
  const { page, call } = await openPage(browser)
  const duringRollout = async (): Promise<number> => {
    await call('setSpeed', 20)
    await call('exec', 'kubectl rollout status deployment/shop')
    await call('setSpeed', 1)
    await call('exec', 'kubectl rollout restart deployment/shop')
    return percentile(await frameGaps(page, 6000), 0.95)
  }
  await call('setSpeed', 20)
  await call('exec', setup)
  const baselineMs = await duringRollout()
  yield { name: 'views: diagram in a rollout of 100 pods, frame gap p95', value: baselineMs, unit: 'ms', goal: null }
  await call('chaos', { type: 'traffic', target: 'service/default/shop', perSecond: 20 })
  for (const view of views) {
    await call('show', view)
    await page.locator('.view-stage').waitFor()
    // Gaps are whole frames, give or take a fraction of a millisecond.
    const value = Math.round((10 * (await duringRollout())) / baselineMs) / 10
    yield { name: `views: ${view} with traffic, against the diagram`, value, unit: '×', goal: 1 }
  }
}
