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
  if (only !== undefined && only !== 'views') return
  yield* inBrowser('dist', measureInPage)
}

async function* measureInPage(browser: Browser): AsyncGenerator<Measure> {
  const page = await browser.newPage({ viewport, serviceWorkers: 'block' })
  await page.goto(`${address}?seed=1`)
  await page.waitForFunction(() => window.wheelhouse)
  const call = (method: string, ...args: readonly unknown[]): Promise<unknown> =>
    page.evaluate(([name, values]) => (window.wheelhouse as unknown as Scripting)[name]?.(...values), [
      method,
      args,
    ] as const)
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
