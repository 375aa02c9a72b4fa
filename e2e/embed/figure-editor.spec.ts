import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { Page } from '@playwright/test'
import { bind } from '../../cli/bind.ts'
import { violationsOf } from '../axe.ts'
import { chooseMenuItem, expect, test } from '../visit.ts'

test.use({ viewport: { width: 1366, height: 650 }, permissions: ['clipboard-read', 'clipboard-write'] })

async function save(page: Page, format: string): Promise<Buffer> {
  const download = page.waitForEvent('download')
  await chooseMenuItem(page, 'Save', new RegExp(`^${format}`))
  return readFileSync(await (await download).path())
}

async function copied(page: Page): Promise<string> {
  await expect(page.getByText('Copied.')).toBeVisible()
  return page.evaluate(() => navigator.clipboard.readText())
}

test('a sample is edited, exported and found again in the figure editor', { tag: '@isolated' }, async ({ page }) => {
  let workerCount = 0
  page.on('worker', (worker) => (workerCount += Number(worker.url().includes('cluster.worker'))))
  const frame = page.locator('.figure-stage iframe:not(.is-preparing, [hidden])')
  const drawing = frame.contentFrame().locator('.drawing')
  const lines = page.locator('.view-lines')
  const mistakes = page.getByRole('list', { name: 'Mistakes' }).getByRole('button')

  await page.goto('figure.html')
  await page.getByRole('link', { name: /^Who calls whom when a Deployment/ }).click()
  await expect(page).toHaveTitle('Who calls whom when a Deployment is created? · Figure editor · Wheelhouse')
  await expect(drawing).toContainText('Deployment web has 1 of 1 pods Ready.', { timeout: 90_000 })
  await expect(drawing.locator('.is-ahead')).toHaveCount(0)

  await lines.click()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.insertText('kubectl scale deployment web --replicas=2\nkubectl get nothing\n# workers: 2')
  await expect(mistakes).toHaveText([
    /^Line 6: "# workers: 2" has no effect here/,
    /^Line 5: Exit code 1: kubectl get nothing/,
  ])
  await expect(page.locator('.fence-mistake')).toHaveCount(2)
  await expect(drawing).toContainText('2 of 2 pods Ready')
  expect(workerCount).toBe(1)
  expect(await violationsOf(page)).toEqual([])

  await page.getByRole('button', { name: 'Copy fence' }).click()
  expect(await copied(page)).toMatch(/^```wheelhouse\n# view: sequence\n.*--replicas=2\n.*\n```$/s)
  await chooseMenuItem(page, 'Copy as', 'Mermaid')
  await expect.poll(() => copied(page)).toMatch(/^sequenceDiagram\n.*POST replicasets/s)
  const svg = String(await save(page, 'SVG'))
  expect(svg).toMatch(/^<svg .*2 of 2 pods Ready/s)
  expect(svg).not.toMatch(/var\(--|display="none"/)
  expect((await save(page, 'PNG')).toString('latin1', 1, 4)).toBe('PNG')
  const gif = await save(page, 'GIF')
  // Each frame has a graphic control extension.
  expect(gif.toString('latin1').split('\x21\xf9\x04').length).toBeGreaterThan(10)

  // A long drawing is seen whole, also at a phone's width.
  await page.getByRole('radio', { name: /^Phone/ }).check()
  await expect(frame).toHaveAttribute('width', '390')
  const hiddenPx = () =>
    drawing.evaluate((element) => {
      const stage = element.closest('.view-stage')
      return stage && stage.scrollHeight - stage.clientHeight
    })
  await expect.poll(hiddenPx).toBeLessThan(2)

  await page.getByRole('link', { name: 'Samples' }).click()
  await expect(page.getByRole('link', { name: /kubectl get nothing/ })).toBeVisible()
  await page.getByRole('link', { name: /^Which binding and role/ }).click()
  await expect(drawing).toContainText('pod-reader')
  await page.goBack()
  await page.goBack()
  await expect(lines).toContainText('nothing')
  await page.evaluate(() => localStorage.clear())
  await page.reload()
  await expect(lines).toContainText('nothing')
})

test('the copied iframe plays on a page of another origin', async ({ page }) => {
  await page.goto('figure.html')
  await page.getByRole('link', { name: /^Who calls whom when a Deployment/ }).click()
  const preview = page.frameLocator('.figure-stage iframe:not(.is-preparing, [hidden])')
  await expect(preview.locator('.drawing')).toContainText('1 of 1 pods Ready', { timeout: 90_000 })
  await chooseMenuItem(page, 'Copy as', /^iframe/)
  const markup = await copied(page)
  const post = createServer((_request, response) =>
    response.writeHead(200, { 'content-type': 'text/html' }).end(markup),
  )
  try {
    await page.goto(`http://127.0.0.1:${(await bind(post, 0, '127.0.0.1')).port}/`)
    const drawing = page.frameLocator('iframe').locator('.drawing')
    await expect(drawing.locator('.is-ahead').first()).toBeAttached({ timeout: 90_000 })
    const aheadCount = await drawing.locator('.is-ahead').count()
    await expect.poll(() => drawing.locator('.is-ahead').count()).toBeLessThan(aheadCount)
    await page.frameLocator('iframe').getByRole('slider').press('End')
    await expect(drawing.locator('.is-ahead')).toHaveCount(0)
    await expect(drawing).toContainText('1 of 1 pods Ready')
    await expect(page.frameLocator('iframe').getByRole('alert')).toHaveCount(0)
  } finally {
    post.close().closeAllConnections()
  }
})
