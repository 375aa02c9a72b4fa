// Records the README's animation from the production build: Apply, then one frame for each step of "Follow one pod".
//   npm run build && node scripts/record-demo.mjs [dist] [port]
import { spawn } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { chromium, expect } from '@playwright/test'
import gifenc from 'gifenc'
import { PNG } from 'pngjs'
import { chromiumArgs, findChromium } from './chromium.mjs'

const [directory = 'dist', port = '4189'] = process.argv.slice(2)
const output = 'docs/demo.gif'
const viewport = { width: 1280, height: 680 }
const frameMs = 1800
const transparentIndex = 255

const browser = await chromium.launch({
  executablePath: findChromium(),
  args: [...chromiumArgs, '--disable-lcd-text', '--font-render-hinting=none'],
})
const server = spawn(process.execPath, ['scripts/serve.mjs', directory, '/', port], { stdio: 'ignore' })
try {
  const page = await browser.newPage({ viewport, colorScheme: 'light', locale: 'en-US', reducedMotion: 'reduce' })
  const frames = await record(page)
  const gif = encode(frames)
  writeFileSync(output, gif)
  console.log(`${output}: ${frames.length} frames, ${Math.round(gif.length / 1024)} KiB`)
} finally {
  server.kill()
  await browser.close()
}

/**
 * @param {import('@playwright/test').Page} page
 * @returns {Promise<Uint8Array[]>} RGBA pixels
 */
async function record(page) {
  const frames = []
  const capture = async () => {
    await page.mouse.move(0, 0)
    await page.waitForTimeout(600)
    frames.push(new Uint8Array(PNG.sync.read(await page.screenshot()).data))
  }
  await expect(() => page.goto(`http://127.0.0.1:${port}/?seed=1`)).toPass({ timeout: 30_000 })
  await page.locator('.time-bar').waitFor()
  await page.getByRole('button', { name: 'Pause', exact: true }).click()
  await capture()
  await page.getByRole('button', { name: 'Apply', exact: true }).click()
  const next = page.getByRole('region', { name: 'Caption' }).getByRole('button', { name: 'Next' })
  do {
    await next.click()
    await expect(page.locator('[aria-current="step"] .step-number')).toHaveText(String(frames.length), {
      timeout: 60_000,
    })
    await capture()
  } while (await next.isVisible())
  await page.evaluate(() => window.wheelhouse.seek(60_000))
  await capture()
  return frames
}

/**
 * All frames share one palette, so unchanged pixels can be transparent, which compresses well.
 * @param {Uint8Array[]} frames
 * @returns {Uint8Array}
 */
function encode(frames) {
  const pixels = new Uint8Array(Buffer.concat(frames))
  const palette = gifenc.quantize(pixels, transparentIndex)
  const indices = gifenc.applyPalette(pixels, palette)
  const size = viewport.width * viewport.height
  const gif = gifenc.GIFEncoder()
  for (let start = 0; start < indices.length; start += size) {
    const changed = indices
      .subarray(start, start + size)
      .map((index, at) => (index === indices[start - size + at] ? transparentIndex : index))
    const options = start === 0 ? { palette } : { transparent: true, transparentIndex }
    gif.writeFrame(changed, viewport.width, viewport.height, { ...options, delay: frameMs, dispose: 1 })
  }
  gif.finish()
  return gif.bytes()
}
