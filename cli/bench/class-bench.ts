// The real time that Class results takes to verify 40 hand-ins, and how well the page responds meanwhile. Each version verifies
// hand-ins that it has made itself, of ten simulated students.
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { type Browser, chromium } from 'playwright'
import type { Comparisons } from './cold/cold-bench.ts'
import { launchOptions, looking, serveBuild, viewport } from './in-browser.ts'
import { inBothOrders, type Measure, median } from './measure.ts'

type Run = { readonly seconds: number; readonly firstSeconds: number; readonly longestTaskMs: number }

const firstPort = 4161

const makeHandIns = `
import { handInText } from './common/lesson/homework/hand-in.ts'
import { builtInLesson, habitsOf, handInOf, simulateWork } from './cli/lessons/simulated-class.ts'
const works = []
for (let student = 0; student < 10; student++) works.push(await simulateWork(builtInLesson('first-pod', 1), habitsOf(student)))
const files = Array.from({ length: 40 }, (_, at) => handInText(handInOf('Student ' + at, [works[at % 10]])))
process.stdout.write(JSON.stringify(files), () => process.exit())`

export async function* measureClass(
  only: string | undefined,
  { baseline, rounds = 3 }: Comparisons,
): AsyncGenerator<Measure> {
  if (only !== undefined && only !== 'class') return
  const sides = await Promise.all(
    (baseline === '' ? ['.'] : ['.', baseline]).map(async (cwd, at) => {
      const args = ['--import', 'tsx', '--input-type=module']
      const files: string[] = JSON.parse(execFileSync(process.execPath, args, { cwd, input: makeHandIns }).toString())
      return { files, runs: [] as Run[], ...(await serveBuild(join(cwd, 'dist'), firstPort + at)) }
    }),
  )
  const browser = await chromium.launch(launchOptions())
  try {
    for (const { address, files, runs } of inBothOrders(sides, rounds)) runs.push(await verify(browser, address, files))
  } finally {
    for (const { stop } of sides) stop()
    await browser.close()
  }
  const of = (field: keyof Run, side = 0): number => median(sides[side]?.runs.map((run) => run[field]) ?? [])
  const name = 'class: verifying 40 hand-ins'
  yield { name, value: of('seconds'), unit: 's', goal: null }
  if (baseline !== '')
    yield { name: `${name} / baseline`, value: of('seconds') / of('seconds', 1), unit: '×', goal: 0.5 }
  yield { name: 'class: the first result', value: of('firstSeconds'), unit: 's', goal: null }
  yield { name: "class: the page's longest task after it", value: of('longestTaskMs'), unit: 'ms', goal: 100 }
}

async function verify(browser: Browser, address: string, files: readonly string[]): Promise<Run> {
  const page = await browser.newPage({ viewport, locale: 'en-US', serviceWorkers: 'block' })
  await page.goto(`${address}?lessons`)
  for (const name of ['For teachers', 'Class results']) await page.getByRole('tab', { name }).click()
  await page.waitForTimeout(3000)
  const startMs = performance.now()
  const secondsUntil = async (count: number): Promise<number> => {
    await page.waitForFunction(
      (wanted) =>
        (document.querySelector('.homework-table tbody')?.textContent.match(/Verified/g)?.length ?? 0) >= wanted,
      count,
      { ...looking, polling: 100 },
    )
    return (performance.now() - startMs) / 1000
  }
  await page
    .locator('.homework-results input[type=file]')
    .setInputFiles(files.map((text, at) => ({ name: `${at}.json`, mimeType: 'text/json', buffer: Buffer.from(text) })))
  const firstSeconds = await secondsUntil(1)
  const tasks = await page.evaluateHandle(() => {
    const durations = [0]
    new PerformanceObserver((list) => durations.push(...list.getEntries().map(({ duration }) => duration))).observe({
      type: 'longtask',
    })
    return durations
  })
  const seconds = await secondsUntil(files.length)
  const longestTaskMs = Math.max(...(await tasks.jsonValue()))
  await page.close()
  return { seconds, firstSeconds, longestTaskMs }
}
