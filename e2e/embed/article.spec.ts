// "How Kubernetes works" in the built site. article.full.test.ts checks what each figure does.
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { figures } from '../../embed/article/figures.ts'
import { violationsOf } from '../axe.ts'
import { expect, test } from '../visit.ts'

const article = 'how-kubernetes-works/'
const phone = { width: 390, height: 800 }
const overflow = () => document.documentElement.scrollWidth - innerWidth

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false })

  test('every figure is a picture with alt text, in both languages and at both widths', async ({ page }) => {
    for (const file of ['', 'ko.html'])
      for (const width of [phone.width, 1280]) {
        await page.setViewportSize({ width, height: 800 })
        await page.goto(article + file)
        const pictures = await page.locator('figure img').evaluateAll((images: HTMLImageElement[]) =>
          images.map(({ naturalWidth, clientWidth, currentSrc, alt }) => ({
            naturalWidth,
            clientWidth,
            currentSrc,
            alt,
          })),
        )
        expect(pictures).toHaveLength(Object.keys(figures).length)
        for (const { naturalWidth, clientWidth, currentSrc, alt } of pictures) {
          expect(naturalWidth).toBeGreaterThan(0)
          expect(currentSrc).toContain(`/${file ? 'ko' : 'en'}${width === phone.width ? '.narrow' : ''}.svg#`)
          expect(clientWidth).toBeGreaterThan(Math.min(width, 800) - 50)
          expect(clientWidth).toBeLessThanOrEqual(width)
          expect(alt.length).toBeGreaterThan(40)
        }
        await expect(page.locator('wheelhouse-cluster:visible')).toHaveCount(0)
        expect(await page.evaluate(overflow)).toBe(0)
      }
  })
})

test('a figure shows its own picture until its cluster has loaded, and in print', { tag: '@isolated' }, async ({
  page,
}) => {
  let release = (): void => undefined
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  await page.route(/cluster\.worker/, (route) => released.then(() => route.continue()))
  await page.goto(`${article}#figure-rollout`)
  const figure = page.locator('#figure-rollout')
  const still = figure.locator('img')
  await expect(still).toHaveAttribute('src', 'pictures/en.svg#rollout')
  await expect(still).not.toHaveJSProperty('naturalWidth', 0)
  await expect(still).toBeVisible()
  const before = await figure.boundingBox()
  release()
  await expect(still).toBeHidden({ timeout: 60_000 })
  expect((await figure.boundingBox())?.height).toBe(before?.height)
  await page.emulateMedia({ media: 'print' })
  await expect(page.locator('figure img:visible')).toHaveCount(Object.keys(figures).length)
  await expect(page.locator('wheelhouse-cluster:visible')).toHaveCount(0)
})

test('the next figure is ready before it is seen, and waits for the reader', async ({ page }) => {
  await page.goto(article)
  const figure = page.locator('#figure-rollout')
  await figure.evaluate((element) => scrollBy(0, element.getBoundingClientRect().top - innerHeight - 100))
  const button = figure.frameLocator('iframe').locator('.widget-try')
  await expect(button).toHaveText('Roll out version 2', { timeout: 60_000 })
  await expect(figure).not.toBeInViewport()
  const clock = () =>
    figure.locator('wheelhouse-cluster').evaluate(async (widget) => {
      const { call } = widget as unknown as { call: (verb: string) => Promise<{ nowMs: number }> }
      return (await call.call(widget, 'state')).nowMs
    })
  // Longer than a widget takes to fall asleep.
  await page.waitForTimeout(5000)
  expect(await button.count()).toBe(1)
  const waitedAtMs = await clock()
  await page.waitForTimeout(500)
  expect(await clock()).toBe(waitedAtMs)
  await figure.scrollIntoViewIfNeeded()
  await expect.poll(clock).toBeGreaterThan(waitedAtMs)
})

test('on a phone, a figure works by keyboard, and so does its markup in a blank page @soak', async ({ page }) => {
  await page.setViewportSize(phone)
  await page.goto(article)
  const figure = page.locator('#figure-rollout')
  await figure.scrollIntoViewIfNeeded()
  const widget = figure.frameLocator('iframe')
  const button = widget.locator('.widget-try')
  await expect(button).toHaveText('Roll out version 2', { timeout: 60_000 })
  await expect(widget.getByText('0 failed')).toBeVisible()

  await figure.locator('summary').focus()
  await page.keyboard.press('Enter')
  // Back over the menu, the scrubber and play.
  for (let stop = 0; stop < 4; stop++) await page.keyboard.press('Shift+Tab')
  await expect(button).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(widget.getByRole('log', { name: 'Command and output' })).toContainText('image updated')
  await expect(widget.getByText(/^[1-9]\d* failed$/)).toBeVisible()
  await expect(button).toHaveText('Start over')
  await page.keyboard.press('Enter')
  await expect(button).toHaveText('Roll out version 2', { timeout: 60_000 })
  await expect(widget.getByText('0 failed', { exact: true })).toBeVisible()

  await widget.getByRole('button', { name: 'Pause' }).click()
  expect(await page.evaluate(overflow)).toBe(0)
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
    await expect(widget.locator('html')).toHaveAttribute('data-theme', colorScheme)
    await expect(button).toHaveCSS('transition-duration', /^0s(, 0s)*$/)
    expect(await violationsOf(page)).toEqual([])
  }

  const markup = await page.locator('#figure-storage details code').textContent()
  const blank = createServer((_, response) => response.writeHead(200, { 'content-type': 'text/html' }).end(markup))
  await new Promise<void>((resolve) => blank.listen(0, '127.0.0.1', resolve))
  try {
    await page.goto(`http://localhost:${(blank.address() as AddressInfo).port}/`)
    const pasted = page.frameLocator('iframe')
    await pasted.locator('.widget-try').click({ timeout: 60_000 })
    await pasted.getByRole('button', { name: 'Read the orders' }).click({ timeout: 60_000 })
    await expect(pasted.getByRole('log', { name: 'Command and output' })).toContainText('order 1: two mugs')
    await expect(pasted.getByRole('alert')).toHaveCount(0)
  } finally {
    blank.close()
  }
})
