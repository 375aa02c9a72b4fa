// From a key in the palette to the frame that shows its results, once the index has loaded. The first screen's shop is running.
import type { Browser } from 'playwright'
import { drawn } from '../../e2e/drawn.ts'
import { address, inBrowser, viewport } from './in-browser.ts'
import { type Measure, median } from './measure.ts'

const frameMs = 1000 / 60
const questions = {
  en: 'why does my pod keep restarting after I changed the memory limit',
  ko: '컨피그맵을 바꿨는데 실행 중인 파드에 반영되지 않아요',
}

export async function* measureSearch(only: string | undefined): AsyncGenerator<Measure> {
  if (only === undefined || only === 'search') yield* inBrowser('dist', measure)
}

async function* measure(browser: Browser): AsyncGenerator<Measure> {
  for (const [locale, question] of Object.entries(questions)) {
    const page = await browser.newPage({ viewport, locale, serviceWorkers: 'block' })
    await page.goto(address)
    await page
      .locator(`#diagram ${drawn.pod({ name: 'shop-' })}`)
      .first()
      .waitFor({ timeout: 120_000 })
    await page.keyboard.press('ControlOrMeta+k')
    const field = page.getByRole('dialog').getByRole('combobox')
    await field.fill('NodePort')
    await page.locator('.palette-result').first().waitFor()
    await field.clear()
    await page.waitForTimeout(3000)
    // React renders an input's results before the next frame, and a timer that is set in that frame runs once it is rendered.
    await page.evaluate(`window.waits = []
      addEventListener('beforeinput', ({ timeStamp }) =>
        requestAnimationFrame(() => setTimeout(() => waits.push(performance.now() - timeStamp))), true)`)
    await page.keyboard.type(question, { delay: 150 })
    if ((await page.locator('.palette-result').count()) === 0) throw new Error(`no result for: ${question}`)
    const frames = (await page.evaluate<number[]>('waits')).map((ms) => ms / frameMs).sort((a, b) => a - b)
    const name = `search: from a key to its results (${locale})`
    yield { name, value: median(frames), unit: 'frames', goal: 2 }
    yield { name: `${name}, p90`, value: frames[Math.floor(frames.length * 0.9)] ?? 0, unit: 'frames', goal: null }
    await page.close()
  }
}
