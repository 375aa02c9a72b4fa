import { readFileSync } from 'node:fs'
import { apply, chooseMenuItem, diagram, exec, expect, openExample, pods, test, visit } from '../visit.ts'

test('a saved picture shows the diagram, and holds nothing else', { tag: '@always' }, async ({ page }) => {
  await visit(page, { seed: 5 })
  await openExample(page, 'Hello, web')
  await apply(page)
  await expect(pods(page, 'hello-web-')).toHaveCount(3)
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('dialog').getByRole('combobox').fill('diagram as SVG')
  const [download] = await Promise.all([page.waitForEvent('download'), page.keyboard.press('Enter')])
  const svg = readFileSync(await download.path(), 'utf8')
  expect(svg).toMatch(/<text[^>]*>kube-apiserver<\/text>/)
  expect(svg).not.toMatch(/<text[^>]*>(Back|Next|Views)<\/text>/)
  expect(svg).not.toMatch(/<script|\son\w+=/)
  expect(svg).not.toMatch(/<metadata|apiVersion/)

  const file = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer()
    transfer.items.add(new File([text], 'picture.svg', { type: 'image/svg+xml' }))
    return transfer
  }, svg)
  await page.dispatchEvent('#diagram', 'drop', { dataTransfer: file })
  await expect(page.getByText('This SVG is only a picture')).toBeVisible()
})

test('a clip has the chosen size, theme and length, and leaves the page as it was', async ({ page }) => {
  await visit(page, { seed: 5, theme: 'dark' })
  await exec(page, 'kubectl create deployment web --image=nginx; sleep 10')
  await page.evaluate(() => window.wheelhouse.pause())
  const now = () => page.evaluate(() => window.wheelhouse.now())
  const [nowMs, box] = [await now(), await diagram(page).boundingBox()]
  await chooseMenuItem(page, 'Share', /Save a GIF/)
  const dialog = page.getByRole('dialog')
  const length = dialog.getByLabel('Length in seconds')
  await dialog.getByRole('combobox', { name: 'View' }).selectOption('workload:web')
  await dialog.getByRole('radio', { name: 'Light' }).check()
  await length.fill('61')
  await length.press('Enter')
  await expect(dialog.getByRole('alert')).toHaveText('A clip can be 1 to 60 seconds long.')
  await length.fill('60')
  await length.press('Enter')
  await expect(dialog.getByRole('progressbar')).toBeVisible()
  await expect(dialog.getByRole('button', { name: 'Cancel' })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(dialog.getByRole('status')).toHaveText('Canceled.')

  await length.fill('1')
  const save = async () => {
    const [download] = await Promise.all([page.waitForEvent('download'), length.press('Enter')])
    return { name: download.suggestedFilename(), bytes: readFileSync(await download.path()) }
  }
  const gif = await page.evaluate(
    async (bytes) => {
      const decoder = new ImageDecoder({ data: new Uint8Array(bytes), type: 'image/gif' })
      await Promise.all([decoder.tracks.ready, decoder.completed])
      const count = decoder.tracks.selectedTrack?.frameCount ?? 0
      const canvas = new OffscreenCanvas(800, 450).getContext('2d')
      let size: number[] = []
      const pixelsOf = async (frameIndex: number) => {
        const { image } = await decoder.decode({ frameIndex })
        size = [image.displayWidth, image.displayHeight]
        canvas?.drawImage(image, 0, 0)
        image.close()
        // Without the caption, whose clock always changes.
        return canvas?.getImageData(0, 0, 800, 320).data ?? []
      }
      const [first, last] = [await pixelsOf(0), await pixelsOf(count - 1)]
      const hasMoved = first.some((value, at) => value !== last[at])
      return { count, size, isLight: (last[0] ?? 0) > 200, hasMoved }
    },
    [...(await save()).bytes],
  )
  expect(gif).toEqual({ count: 10, size: [800, 450], isLight: true, hasMoved: true })
  await dialog.getByRole('radio', { name: 'Video' }).check()
  const video = await save()
  // A blank page, whose policy allows media.
  const blank = await page.context().newPage()
  const decoded = await blank.evaluate(
    async (bytes) => {
      const player = document.createElement('video')
      const next = (event: string) =>
        new Promise((resolve, reject) => {
          player.addEventListener(event, resolve)
          player.onerror = () => reject(new Error(player.error?.message))
        })
      player.src = URL.createObjectURL(new Blob([new Uint8Array(bytes)]))
      await next('loadeddata')
      const canvas = new OffscreenCanvas(800, 450).getContext('2d')
      const pixelsAt = async (seconds: number) => {
        player.currentTime = seconds
        await next('seeked')
        canvas?.drawImage(player, 0, 0)
        return canvas?.getImageData(0, 0, 800, 320).data ?? []
      }
      const [first, last] = [await pixelsAt(0.01), await pixelsAt(0.97)]
      // By more than the noise of the compression.
      const hasMoved = first.some((value, at) => Math.abs(value - (last[at] ?? 0)) > 100)
      return {
        seconds: player.duration,
        size: [player.videoWidth, player.videoHeight],
        isLight: (last[0] ?? 0) > 200,
        hasMoved,
      }
    },
    [...video.bytes],
  )
  await blank.close()
  expect(decoded).toEqual({ seconds: expect.closeTo(1, 1), size: [800, 450], isLight: true, hasMoved: true })
  expect(video.bytes.toString('latin1', 0, 64)).toContain(video.name === 'wheelhouse.mp4' ? 'ftyp' : 'webm')

  await page.keyboard.press('Escape')
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
  await expect(pods(page, 'web-')).toHaveCount(1)
  expect([await now(), await diagram(page).boundingBox()]).toEqual([nowMs, box])
})

test('a clip opens on its own action, with automatic captions, the author’s or none @soak', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await visit(page, { seed: 5 })
  await exec(page, 'kubectl create deployment web --image=nginx; sleep 10')
  await exec(page, '# Ask for <b>two</b>.')
  await exec(page, 'kubectl scale deployment web --replicas=2; sleep 5; kubectl get pods -A; sleep 3')
  await page.evaluate(() => window.wheelhouse.pause())
  await chooseMenuItem(page, 'Share', /Save a GIF/)
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('combobox', { name: 'View' }).selectOption('workload:web')
  await dialog.getByLabel('Length in seconds').fill('1')
  await page.screenshot({ path: test.info().outputPath('dialog.png') })
  const painted = await page.evaluateHandle(() => {
    const frames: { caption: string; console: string }[] = []
    const textOf = (selector: string) => document.querySelector(`.picture-footer ${selector}`)?.textContent ?? ''
    const decode = Reflect.get(HTMLImageElement.prototype, 'decode')
    HTMLImageElement.prototype.decode = function () {
      frames.push({ caption: textOf('.caption-text'), console: textOf('[role=log]') })
      return decode.call(this)
    }
    return frames
  })
  const save = async (name: string) => {
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      dialog.getByRole('button', { name: 'Save', exact: true }).click(),
    ])
    await download.saveAs(test.info().outputPath(`${name}.gif`))
    return painted.evaluate((frames) => frames.splice(0))
  }
  const authored = await save('authored')
  expect(authored.map(({ caption }) => caption)).toEqual(Array(10).fill('Ask for <b>two</b>.'))
  expect(authored[0]?.console).toMatch(/^\$ kubectl scale .*sleep 3\n$/)
  expect(authored[9]?.console).toContain('deployment.apps/web scaled')

  await dialog.getByLabel(/^Caption at/).clear()
  const automatic = await save('automatic')
  expect(automatic[0]?.caption).toBe('')
  expect(automatic.some(({ caption }) => caption.includes('web'))).toBe(true)

  for (const hide of await dialog.getByRole('radio', { name: 'Hide' }).all()) await hide.check()
  expect(await save('bare')).toEqual(Array(10).fill({ caption: '', console: '' }))
})

test('printing shows only the diagram, at page width and in the light theme', async ({ page }) => {
  await visit(page, { seed: 5, speed: 1 })
  // The browser's print dialog would block the test.
  await page.evaluate(() => {
    window.print = () => {
      dispatchEvent(new Event('beforeprint'))
      document.documentElement.dataset['printed'] = document.documentElement.dataset['theme']
    }
  })
  await page.keyboard.press('ControlOrMeta+p')
  await expect(page.locator('html')).toHaveAttribute('data-printed', 'light')
  await page.emulateMedia({ media: 'print' })
  const drawing = page.getByRole('figure').getByRole('img', { name: 'A Kubernetes cluster in Wheelhouse' })
  await expect(drawing).toBeVisible()
  expect((await drawing.boundingBox())?.width).toBe(1440)
  await expect(page.getByRole('button')).toHaveCount(0)

  await page.emulateMedia({ media: 'screen' })
  await page.evaluate(() => dispatchEvent(new Event('afterprint')))
  await expect(page.getByRole('figure')).toHaveCount(0)
  await expect(diagram(page)).toBeVisible()
})
