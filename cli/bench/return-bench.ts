// How long a user who returns to their work waits for the first command, against a first visit.
import { availableParallelism } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import { type BrowserContext, chromium, type Page } from 'playwright'
import type { Comparisons } from './cold/cold-bench.ts'
import { exec, launchOptions, serveBuild } from './in-browser.ts'
import { type Measure, median } from './measure.ts'

type Visit = { readonly page: Page; readonly ms: number }

const port = 4167

export async function* measureReturn(only: string | undefined, { rounds = 3 }: Comparisons): AsyncGenerator<Measure> {
  if (only !== undefined && only !== 'return') return
  const browser = await chromium.launch(launchOptions())
  const site = await serveBuild('dist', port)
  try {
    const loads = [false, true].map((isBusy) => ({ isBusy, first: [] as number[], again: [] as number[] }))
    for (let round = 0; round < rounds; round++)
      for (const { isBusy, first, again } of loads) {
        const context = await browser.newContext({ locale: 'en-US', serviceWorkers: 'block' })
        const timed = (line: string): Promise<Visit> => withLoad(isBusy, () => visit(context, site.address, line))
        const { page, ms } = await timed('kubectl get deployment shop')
        first.push(ms)
        await work(page)
        await page.close({ runBeforeUnload: true })
        again.push((await timed('test -f app/200.yaml && kubectl get deployment demo-web')).ms)
        await context.close()
      }
    for (const { isBusy, first, again } of loads) {
      const name = `return: ${isBusy ? 'with every core busy' : '45 minutes of work with 200 files'}`
      yield { name, value: median(again), unit: 'ms', goal: null }
      yield { name: `${name} / a first visit`, value: median(again) / median(first), unit: '×', goal: 2 }
    }
  } finally {
    site.stop()
    await browser.close()
  }
}

async function withLoad(isBusy: boolean, task: () => Promise<Visit>): Promise<Visit> {
  const length = isBusy ? availableParallelism() : 0
  const loops = Array.from({ length }, () => new Worker('for (;;);', { eval: true }))
  return task().finally(() => Promise.all(loops.map((loop) => loop.terminate())))
}

async function visit(context: BrowserContext, address: string, line: string): Promise<Visit> {
  const page = await context.newPage()
  const startMs = performance.now()
  await page.goto(address)
  await page.waitForFunction(() => window.wheelhouse)
  await exec(page, line)
  return { page, ms: performance.now() - startMs }
}

async function work(page: Page): Promise<void> {
  await page.evaluate(() => window.wheelhouse?.setSpeed(5))
  await exec(page, 'helm create web; helm install demo web; mkdir app')
  await exec(page, 'for i in {1..200}; do sed s/shop/shop-$i/ small-shop.yaml > app/$i.yaml; done')
  for (let minute = 5; minute <= 45; minute += 5) {
    await exec(page, `helm upgrade demo web --set replicaCount=${1 + (minute % 3)}`)
    await page.evaluate((atMs) => window.wheelhouse?.seek(atMs).then(() => window.wheelhouse?.play()), minute * 60_000)
  }
  await page.evaluate(() => window.wheelhouse?.setSpeed(1))
  // Two autosaves.
  await sleep(11_000)
}
