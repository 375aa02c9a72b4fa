// Films a page, with its editor, buttons and text. Share → Picture saves only the view.
import { writeFileSync } from 'node:fs'
import { buildSync } from 'esbuild'

/**
 * Takes screenshots until `action` has ended, and saves them as a GIF that runs `speed` times as fast.
 * @param {import('@playwright/test').Page} page
 * @param {string} path
 * @param {{ speed: number, clip?: { x: number, y: number, width: number, height: number } }} options `clip` is the part to film.
 * @param {() => Promise<void>} action
 */
export async function recordPageGif(page, path, { speed, clip }, action) {
  const shots = []
  let isOver = false
  const acting = action().finally(() => {
    isOver = true
  })
  while (!isOver) shots.push({ atMs: performance.now(), png: (await page.screenshot({ clip })).toString('base64') })
  await acting
  const size = clip ?? page.viewportSize()
  await page.goto('about:blank')
  const entryPoints = ['src/features/picture/gif-encoder.ts']
  const [bundle] = buildSync({ entryPoints, bundle: true, globalName: 'encoders', write: false }).outputFiles
  await page.addScriptTag({ content: bundle.text })
  const gif = await page.evaluateHandle(({ width, height }) => {
    const surface = new OffscreenCanvas(width, height).getContext('2d', { willReadFrequently: true })
    return { surface, encoder: window.encoders.gifEncoder(surface) }
  }, size)
  const frameMs = (1000 * speed) / (await gif.evaluate(({ encoder }) => encoder.framesPerSecond))
  for (let atMs = shots[0].atMs; atMs <= shots.at(-1).atMs; atMs += frameMs)
    await gif.evaluate(addFrame, shots.findLast((shot) => shot.atMs <= atMs).png)
  writeFileSync(path, await gif.evaluate(async ({ encoder }) => new Uint8Array(await encoder.finish().arrayBuffer())))
}

/** Screenshots have no cursor, so this draws one. Returns a function that moves it to a locator and clicks. */
export async function addPointer(page) {
  const pointer = await page.evaluateHandle(() => {
    const ring = document.body.appendChild(document.createElement('div'))
    ring.popover = 'manual'
    ring.style.cssText = `position: fixed; left: -15px; top: -15px; margin: 0; width: 30px; height: 30px;
      border: 3px solid #94306f; border-radius: 50%; background: #94306f22; pointer-events: none;
      translate: 60vw 50vh; transition: translate 0.7s`
    return ring
  })
  return async (locator, offset) => {
    const { x, y, width, height } = await locator.boundingBox()
    const point = [x + (offset?.x ?? width / 2), y + (offset?.y ?? height / 2)]
    await pointer.evaluate((ring, [left, top]) => {
      // Showing it again puts it above the page's own popovers. The transition needs a layout before it starts.
      for (const isShown of [false, true]) ring.togglePopover(isShown)
      ring.getBoundingClientRect()
      ring.style.translate = `${left}px ${top}px`
    }, point)
    await page.mouse.move(...point)
    await page.waitForTimeout(1100)
    await locator.click({ position: offset })
  }
}

/** Runs in the browser. */
async function addFrame({ surface, encoder }, png) {
  const image = new Image()
  image.src = `data:image/png;base64,${png}`
  await image.decode()
  surface.drawImage(image, 0, 0)
  encoder.addFrame()
}
