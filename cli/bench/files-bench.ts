// What it costs that the editor's tabs are the laptop's files.
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Browser, chromium, type Page } from 'playwright'
import type { Comparisons } from './cold/cold-bench.ts'
import { goToEndOf, keystrokeMs, openCluster, openEditor } from './editor-bench.ts'
import { measureFirstVisits } from './first-visit-bench.ts'
import { launchOptions, serveBuild } from './in-browser.ts'
import { type Measure, median } from './measure.ts'

const firstPort = 4163

/** Two pages, of which the first is measured against the second. */
type Pair<Side> = {
  readonly name: string
  readonly against: string
  readonly unit: string
  readonly goal: number
  readonly sides: readonly Side[]
  readonly rounds: number
  readonly open: (side: Side) => Promise<Page>
  readonly measure: (page: Page) => Promise<number>
}

export async function* measureFiles(only: string | undefined, comparisons: Comparisons): AsyncGenerator<Measure> {
  if (only !== undefined && only !== 'files') return
  const { baseline, rounds = 3 } = comparisons
  const browser = await chromium.launch(launchOptions())
  const sites: Awaited<ReturnType<typeof serveBuild>>[] = []
  try {
    for (const checkout of baseline === '' ? ['.'] : ['.', baseline])
      sites.push(await serveBuild(join(checkout, 'dist'), firstPort + sites.length))
    const sides = sites.map(({ address }) => address)
    const [own = ''] = sides
    yield* compare({
      name: 'opening the tree, 5,000 files',
      against: '500',
      unit: 'ms',
      goal: 3,
      sides: [5000, 500],
      rounds: 5 * rounds,
      open: (count) => openAfter(browser, own, `touch file-{1..${count}}.yaml`),
      measure: openTreeMs,
    })
    yield* compare({
      name: 'a command, 50 tabs',
      against: 'one',
      unit: 'ms',
      goal: 1.1,
      sides: [50, 1],
      rounds: 15 * rounds,
      open: (count) => openTabs(browser, own, count),
      measure: commandMs,
    })
    yield* compare({
      name: 'a link after 20 edits',
      against: 'baseline',
      unit: 'chars',
      goal: 1.2,
      sides,
      rounds: 1,
      open: (address) => openCluster(browser, address),
      measure: linkLength,
    })
    // In a run of all groups, `editor` and `first-command` measure the rest.
    if (only === undefined) return
    yield* compare({
      name: 'a keystroke',
      against: 'baseline',
      unit: 'ms',
      goal: 1.05,
      sides,
      rounds,
      open: (address) => openEditor(browser, address),
      measure: keystrokeMs,
    })
  } finally {
    for (const site of sites) site.stop()
    await browser.close()
  }
  for await (const measure of measureFirstVisits('first-command', { ...comparisons, rounds }))
    yield { ...measure, name: `files: ${measure.name}`, goal: measure.unit === '×' ? 1.05 : null }
}

async function* compare<Side>(pair: Pair<Side>): AsyncGenerator<Measure> {
  const { name, against, unit, goal } = pair
  const sides: { page: Page; values: number[] }[] = []
  for (const side of pair.sides) sides.push({ page: await pair.open(side), values: [] })
  for (let round = 0; round < pair.rounds; round++)
    for (const { page, values } of sides) values.push(await pair.measure(page))
  for (const { page } of sides) await page.close()
  const [value = Number.NaN, other] = sides.map(({ values }) => median(values))
  yield { name: `files: ${name}`, value, unit, goal: null }
  if (other !== undefined) yield { name: `files: ${name} / ${against}`, value: value / other, unit: '×', goal }
}

async function openAfter(browser: Browser, address: string, line: string): Promise<Page> {
  const page = await openCluster(browser, address)
  await commandMs(page, line)
  return page
}

/** Both sides have the same files, and have loaded Monaco. */
async function openTabs(browser: Browser, address: string, count: number): Promise<Page> {
  const copy = 'for i in {2..50}; do sed s/hello-web/web-$i/ hello-web.yaml > web-$i.yaml; done'
  const page = await openAfter(browser, address, count > 1 ? `${copy}; code web-{2..${count}}.yaml` : copy)
  await page
    .locator('.editor-tab')
    .nth(count - 1)
    .waitFor()
  await page.locator('.editor-code').hover()
  await goToEndOf(page, 'replicas:')
  await sleep(2000)
  return page
}

async function commandMs(page: Page, line = 'kubectl get nodes'): Promise<number> {
  return page.evaluate(async (command) => {
    await window.wheelhouse?.setSpeed(10)
    await window.wheelhouse?.play()
    const startMs = performance.now()
    if ((await window.wheelhouse?.exec(command)) !== 0) throw new Error(`${command} failed`)
    const ms = performance.now() - startMs
    await window.wheelhouse?.pause()
    return ms
  }, line)
}

/** From the press until the rows have been painted. */
async function openTreeMs(page: Page): Promise<number> {
  await sleep(200)
  return page.locator('.editor-files-toggle').evaluate(async (toggle: HTMLElement) => {
    const startMs = performance.now()
    toggle.click()
    do await new Promise(requestAnimationFrame)
    while (!document.querySelector('[role="treeitem"]'))
    await new Promise((resolve) => setTimeout(resolve))
    const ms = performance.now() - startMs
    toggle.click()
    return ms
  })
}

async function linkLength(page: Page): Promise<number> {
  await page.locator('.editor-code').hover()
  for (let round = 0; round < 20; round++) {
    const replicas = 1 + (round % 5)
    await goToEndOf(page, 'replicas:')
    for (const key of ['Backspace', `${replicas}`]) await page.keyboard.press(key)
    await page.getByRole('button', { name: 'Apply', exact: true }).click()
    await page.evaluate('wheelhouse.setSpeed(1).then(() => wheelhouse.play())')
    await page
      .getByLabel(new RegExp(`^Deployment hello-web: \\D*${replicas}`))
      .first()
      .waitFor()
  }
  await page.evaluate('wheelhouse.pause()')
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await page.getByRole('menuitem', { name: /^Share this/ }).click()
  return (await page.getByLabel(/^Link to this/).inputValue()).length
}
