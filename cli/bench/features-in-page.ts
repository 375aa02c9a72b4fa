// The features of the page and of the widget, in new browser contexts.
import type { Browser, Page } from 'playwright'
import { drawn } from '../../e2e/drawn.ts'
import type { Application, Build, FeatureTimes, Timer } from './feature-times.ts'
import { exec, looking, viewport, waitFor } from './in-browser.ts'

const anyMap = `[data-view^="app"] [data-anchor*="Deployment/"]`

export function pageTimer(browser: Browser): Timer {
  const links = new Map<string, string>()
  const keyOf = ({ address }: Build, { file }: Application): string => `${address} ${file}`
  return async (build, application, earlier) => {
    const { times, time } = stopwatch()
    const link = await inNewPage(browser, (page) => work(page, build, application, time))
    links.set(keyOf(build, application), link)
    const open = (name: string, url: string): Promise<void> =>
      inNewPage(browser, (page) =>
        time(name, async () => {
          await page.goto(`${build.address}${new URL(url).hash}`)
          await waitFor(page, `#diagram ${drawn.running}, ${anyMap}`)
          await exec(page, `kubectl get service ${application.service}`)
        }),
      )
    await open('open a link', link)
    const earlierLink = earlier && links.get(keyOf(earlier, application))
    if (earlierLink) await open("open the baseline's link", earlierLink)
    return times
  }
}

export function widgetTimer(browser: Browser): Timer {
  return async ({ address }, { manifest }) => {
    const { times, time } = stopwatch()
    const script = new URLSearchParams({ setup: '', yaml: manifest })
    await inNewPage(browser, (page) =>
      time('a figure of the map', async () => {
        await page.goto(`${address}embed/?view=app&seed=1#${script}`)
        await waitFor(page, anyMap)
      }),
    )
    return times
  }
}

/** Returns a link to the application's cluster. */
async function work(page: Page, { address }: Build, { manifest }: Application, time: Time): Promise<string> {
  await time('first visit', async () => {
    await page.goto(address)
    await waitFor(page, `#diagram ${drawn.running}`)
    await exec(page, 'kubectl get nodes')
  })
  const skip = (ms: number): Promise<unknown> =>
    page.evaluate((more) => window.wheelhouse?.seek(window.wheelhouse.now() + more), ms)
  await page.evaluate(() => window.wheelhouse?.setSpeed(1000))
  await time('apply and two minutes', async () => {
    await exec(page, `kubectl apply -f - <<'END'\n${manifest}\nEND`)
    await page.evaluate(() => window.wheelhouse?.pause())
    await skip(120_000)
  })
  await page.evaluate(() => window.wheelhouse?.setSpeed(1))
  // Applying an application may have opened the map.
  await page.evaluate(() => window.wheelhouse?.show('diagram'))
  await page.locator(anyMap).first().waitFor({ state: 'detached' })
  await time('open the map', async () => {
    await page.evaluate(() => window.wheelhouse?.show('app'))
    await waitFor(page, anyMap)
  })
  for (const toggle of await page.locator('.map-side-toggle[aria-expanded=false]').all()) await toggle.click()
  const rehearse = page.getByRole('button', { name: 'Rehearse', exact: true })
  await rehearse.waitFor({ timeout: 30_000 })
  await time('rehearse', async () => {
    await rehearse.click()
    const panel = await page.getByRole('region', { name: 'Rehearsal' }).elementHandle()
    await page.waitForFunction(
      (region) => region?.querySelector('li:nth-child(3)') && !region.querySelector('progress, [role=progressbar]'),
      panel,
      looking,
    )
  })
  await time('rewind a minute', () => skip(-60_000))
  await skip(60_000)
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  const item = page.getByRole('menuitem', { name: 'Share this cluster' })
  await item.waitFor()
  return time('prepare a link', async () => {
    await item.click()
    const link = await page.waitForFunction(
      () => [...document.querySelectorAll('input')].find(({ value }) => value.includes('#w1:'))?.value,
      undefined,
      looking,
    )
    return (await link.jsonValue()) ?? ''
  })
}

type Time = <Result>(name: string, task: () => Promise<Result>) => Promise<Result>

function stopwatch(): { times: FeatureTimes; time: Time } {
  const times: FeatureTimes = {}
  const time: Time = async (name, task) => {
    const startMs = performance.now()
    const result = await task()
    times[name] = (performance.now() - startMs) / 1000
    return result
  }
  return { times, time }
}

async function inNewPage<Result>(browser: Browser, use: (page: Page) => Promise<Result>): Promise<Result> {
  const page = await browser.newPage({ viewport, locale: 'en-US', serviceWorkers: 'block' })
  page.setDefaultTimeout(looking.timeout)
  return use(page).finally(() => page.close())
}
