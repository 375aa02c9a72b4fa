// What the views that are scenes cost: `scene-layout` without a browser, and `scenes` in the page, beside another version.
import { join } from 'node:path'
import { type Browser, chromium, type Page } from 'playwright'
import { parseFence } from '../../common/figure/fence.ts'
import { parseViewName } from '../../common/lesson/view-name.ts'
import { fileContext, viewProps } from '../../embed/still/scene-input.ts'
import { scenePictureOf } from '../../embed/still/scene-pictures.ts'
import { playerText } from '../../src/i18n/core/player.ts'
import { playFigure } from '../render/play-figure.ts'
import { launchOptions, rendererCpuMs, serveBuild } from './in-browser.ts'
import type { Measure } from './measure.ts'
import { percentile } from './measure.ts'

const views = ['workload:shop', 'service:shop', 'node:worker-1', 'app']
const shop = (replicas: number): string => `kubectl create deployment shop --image=example/shop:1 --replicas=${replicas}
kubectl expose deployment shop --port=80 --target-port=8080 && kubectl rollout status deployment/shop`
const trafficMs = 5000
const firstPort = 4185

const median = (values: readonly number[]): number =>
  percentile(
    values.toSorted((a, b) => a - b),
    0.5,
  )

export async function* measureScenes(
  only: string | undefined,
  { baseline }: { readonly baseline: string },
): AsyncGenerator<Measure> {
  if (only === undefined || only === 'scene-layout') yield* measureLayouts()
  if (only === undefined || only === 'scenes')
    yield* measurePages(baseline === '' ? ['dist'] : ['dist', join(baseline, 'dist')])
}

async function* measureLayouts(): AsyncGenerator<Measure> {
  const clusters = []
  for (const replicas of [50, 500])
    clusters.push(await playFigure(parseFence(`# workers: 5\n${shop(replicas)}`), '', playerText.en))
  for (const name of views.flatMap((one) => parseViewName(one) ?? [])) {
    const sizes = []
    for (const { playground, mirror } of clusters)
      sizes.push({
        view: viewProps(await playground.view(name)),
        context: fileContext('en', mirror),
        times: [] as number[],
      })
    for (let round = 0; round < 101; round++)
      for (const { view, context, times } of sizes) {
        const startMs = performance.now()
        scenePictureOf(name.type)?.layOut(view, context, { width: 950, height: 380 })
        times.push(performance.now() - startMs)
      }
    const [few = 0, many = 0] = sizes.map(({ times }) => median(times))
    yield { name: `scene-layout: ${name.type}, 500 pods / 50`, value: many / few, unit: '×', goal: 12 }
  }
}

/** The builds take turns. Each figure is the sum over the views, as the median of three visits. */
async function* measurePages(directories: readonly string[]): AsyncGenerator<Measure> {
  const browser = await chromium.launch(launchOptions())
  const sites: { readonly address: string; readonly stop: () => void; readonly visits: Visit[] }[] = []
  try {
    for (const directory of directories)
      sites.push({ ...(await serveBuild(directory, firstPort + sites.length)), visits: [] })
    for (let round = 0; round < 3; round++)
      for (const { address, visits } of sites) visits.push(await visit(browser, address))
  } finally {
    for (const { stop } of sites) stop()
    await browser.close()
  }
  for (const [key, name] of [
    ['openMs', 'scenes: opening four views'],
    ['cpuMs', 'scenes: renderer CPU under traffic'],
  ] as const) {
    const [own = 0, base] = sites.map(({ visits }) => median(visits.map((one) => one[key])))
    yield { name, value: own, unit: 'ms', goal: null }
    if (base !== undefined) yield { name: `${name} / baseline`, value: own / base, unit: '×', goal: 1.1 }
  }
}

type Visit = { openMs: number; cpuMs: number }

async function visit(browser: Browser, address: string): Promise<Visit> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 }, serviceWorkers: 'block' })
  await page.goto(`${address}?seed=1`)
  await page.locator('.time-track').waitFor({ timeout: 120_000 })
  await page.evaluate(async (script) => {
    await window.wheelhouse?.setSpeed(20)
    await window.wheelhouse?.exec(script)
    await window.wheelhouse.chaos({
      type: 'traffic',
      target: 'service/default/shop',
      perSecond: 10,
    })
    await window.wheelhouse?.setSpeed(1)
  }, shop(4))
  const total = { openMs: 0, cpuMs: 0 }
  for (const view of views) {
    total.openMs += await timeToOpen(page, view)
    total.cpuMs -= await rendererCpuMs(browser)
    await page.waitForTimeout(trafficMs)
    total.cpuMs += await rendererCpuMs(browser)
  }
  await page.close()
  return total
}

function timeToOpen(page: Page, view: string): Promise<number> {
  return page.evaluate(async (name) => {
    const show = async (shown: string, isDrawn: boolean): Promise<void> => {
      await window.wheelhouse.show(shown)
      while (Boolean(document.querySelector('.view-stage [data-target]')) !== isDrawn)
        await new Promise(requestAnimationFrame)
    }
    await show('diagram', false)
    await new Promise((resolve) => setTimeout(resolve, 500))
    const startMs = performance.now()
    await show(name, true)
    return performance.now() - startMs
  }, view)
}
