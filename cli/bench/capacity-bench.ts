// The largest cluster that fits in a tab, from the heap that simulated nodes and pods take in the page and its worker.
import type { Browser, Page } from 'playwright'
import { address, inBrowser, viewport } from './in-browser.ts'
import type { Measure } from './measure.ts'

/** Half of the 4 GiB that pointer compression can address. The rest is for checkpoints, rollouts and the collector. */
const budgetBytes = 2 * 2 ** 30
const [fewNodes, manyNodes] = [50, 200]
const podStep = 1000
/** Just under the size at which the page warns. */
const largest = { nodes: 300, deployments: 10, replicas: 3000 }

/** Slow, so each group runs only when named. */
export async function* measureCapacity(only: string | undefined): AsyncGenerator<Measure> {
  if (only === 'capacity') yield* inBrowser('dist', measure, ['--js-flags=--expose-gc'])
  if (only === 'largest') yield* inBrowser('dist', measureLargest, ['--js-flags=--expose-gc'])
}

async function* measure(browser: Browser): AsyncGenerator<Measure> {
  const small = await boot(browser, fewNodes)
  const smallBytes = await heapOfTab(browser)
  await small.close()
  const page = await boot(browser, manyNodes)
  const nodeBytes = ((await heapOfTab(browser)) - smallBytes) / (manyNodes - fewNodes)
  yield { name: 'capacity: heap per node', value: nodeBytes / 1000, unit: 'kB', goal: null }
  // The first pods also fill bounded caches and compile code.
  await deploy(page, 'first', podStep)
  const firstBytes = await heapOfTab(browser)
  await deploy(page, 'second', podStep)
  const podBytes = ((await heapOfTab(browser)) - firstBytes) / podStep
  const baseBytes = firstBytes - manyNodes * nodeBytes - podStep * podBytes
  yield { name: 'capacity: heap per pod', value: podBytes / 1000, unit: 'kB', goal: null }
  yield { name: 'capacity: fixed heap', value: baseBytes / 1e6, unit: 'MB', goal: null }
  for (const nodes of [1000, 5000]) {
    const value = Math.floor((budgetBytes - baseBytes - nodes * nodeBytes) / podBytes)
    yield { name: `capacity: pods in 2 GiB on ${nodes} nodes`, value, unit: 'pods', goal: null }
  }
}

/** Checks the estimate by filling a tab while its autosave runs. */
async function* measureLargest(browser: Browser): AsyncGenerator<Measure> {
  const { nodes, deployments, replicas } = largest
  const page = await boot(browser, nodes)
  const startMs = performance.now()
  for (let count = 1; count <= deployments; count++) {
    await deploy(page, `web-${count}`, replicas)
    const name = `largest: ${count * replicas} pods on ${nodes} nodes`
    yield {
      name: `${name}, heap`,
      value: (await heapOfTab(browser)) / 2 ** 20,
      unit: 'MiB',
      goal: budgetBytes / 2 ** 20,
    }
    yield { name: `${name}, Ready after`, value: (performance.now() - startMs) / 1000, unit: 's', goal: null }
  }
}

function deploy(page: Page, name: string, replicas: number): Promise<void> {
  const create = `kubectl create deployment ${name} --image=nginx:1.27 --replicas=${replicas}`
  return exec(page, `${create} && kubectl rollout status deployment/${name}`)
}

async function boot(browser: Browser, nodes: number): Promise<Page> {
  const page = await browser.newPage({ viewport, serviceWorkers: 'block' })
  await page.goto(`${address}?seed=1&workers=${nodes}`, { timeout: 600_000 })
  await page.locator('.time-track').waitFor({ timeout: 600_000 })
  await exec(page, 'kubectl rollout status -n kube-system daemonset/kube-proxy')
  return page
}

/** Runs a command at full speed and pauses the cluster. */
async function exec(page: Page, line: string): Promise<void> {
  const code = await page.evaluate(async (text) => {
    await window.wheelhouse?.setSpeed(100)
    await window.wheelhouse?.play()
    const result = await window.wheelhouse?.exec(text)
    await window.wheelhouse?.pause()
    return result
  }, line)
  if (code !== 0) throw new Error(`failed: ${line}`)
}

/** Bytes in use after a full collection, summed over the page and its workers. */
async function heapOfTab(browser: Browser): Promise<number> {
  const session = await browser.newBrowserCDPSession()
  const { targetInfos } = await session.send('Target.getTargets')
  let bytes = 0
  for (const { targetId } of targetInfos.filter(({ type }) => type === 'page' || type === 'worker')) {
    const { sessionId } = await session.send('Target.attachToTarget', { targetId })
    const call = (method: string, params = {}) =>
      new Promise<{ readonly usedSize: number }>((resolve, reject) => {
        const receive = ({ message }: { readonly message: string }) => {
          const { id, result, error } = JSON.parse(message)
          if (id === undefined) return
          session.off('Target.receivedMessageFromTarget', receive)
          if (error) reject(new Error(`${method}: ${error.message}`))
          else resolve(result)
        }
        session.on('Target.receivedMessageFromTarget', receive)
        session
          .send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id: 1, method, params }) })
          .catch(reject)
      })
    await call('Runtime.evaluate', { expression: 'gc(); gc()' })
    bytes += (await call('Runtime.getHeapUsage')).usedSize
    await session.send('Target.detachFromTarget', { sessionId })
  }
  await session.detach()
  return bytes
}
