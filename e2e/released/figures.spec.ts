// Figures that authors wrote for earlier releases still run.
import { execFileSync } from 'node:child_process'
import { cpSync, writeFileSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { deflateRawSync } from 'node:zlib'
import { marked } from 'marked'
import { siteServer } from '../../cli/site.ts'
import { drawn } from '../drawn.ts'
import { expect, test } from '../visit.ts'
import { savedFiles } from './saved-files.ts'

const slow = { timeout: 90_000 }

test('the buttons of widget.html of 0.3.0 work', async ({ page, baseURL }) => {
  const { read } = savedFiles('e4981b1')
  const body = read('widget.html').replaceAll('https://example.org/wheelhouse/', baseURL ?? '')
  await page.route('**/blog.html', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto('blog.html')
  for (const [frame, label, output] of [
    ['#try iframe', 'Add a pod', 'scaled'],
    ['#frame', 'Delete it', 'deleted'],
  ] as const) {
    await page.locator(frame).scrollIntoViewIfNeeded()
    await page.frameLocator(frame).getByRole('button', { name: label }).click({ timeout: 90_000 })
    await expect(page.frameLocator(frame).locator('body')).toContainText(output, { timeout: 60_000 })
  }
})

test('the fences of 0.4.0 run', async ({ page, baseURL }) => {
  const { read } = savedFiles('7d506bd')
  const body = read('fence.html').replaceAll('https://example.org/wheelhouse/', baseURL ?? '')
  await page.route('**/blog.html', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto('blog.html')
  // At Auto speed, each would take about as long to play as to read.
  const skipToEnd = async (id: string): Promise<void> => {
    await page.locator(`#${id} iframe`).scrollIntoViewIfNeeded()
    await page.frameLocator(`#${id} iframe`).locator('.widget-bar').getByRole('slider').press('End', slow)
  }
  await skipToEnd('try')
  await page.frameLocator('#try iframe').getByRole('button', { name: 'Roll out version 2' }).click(slow)
  for (const [id, selector, text] of [
    ['try', 'body', 'image updated'],
    ['prompt', 'body', '2 of 2 ready'],
    ['manifest', drawn.app.card, 'ferry'],
  ] as const) {
    if (id !== 'try') await skipToEnd(id)
    await expect(page.frameLocator(`#${id} iframe`).locator(selector).first()).toContainText(text, slow)
  }
})

test('the controls of a fence of 0.6.0 work, and a long label fits a phone', async ({ page, baseURL }) => {
  const body = savedFiles('ff975c8')
    .read('fence.html')
    .replace('https://example.org/wheelhouse/', baseURL ?? '')
    .replace('Close worker-2', 'W'.repeat(76))
  await page.setViewportSize({ width: 390, height: 844 })
  await page.route('**/blog.html', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto('blog.html')
  const figure = page.frameLocator('iframe')
  await figure.getByRole('button', { name: 'Increase Ferries' }).click(slow)
  await expect(figure.locator('.figure-controls .is-met')).toContainText('Run three ferries', slow)
  await expect(figure.getByRole('switch')).toBeInViewport({ ratio: 1 })
  await figure.getByRole('switch').click()
  await expect(figure.locator('body')).toContainText('node/worker-2 cordoned', slow)
})

test('a fence of 0.7.0 runs both of its manifests', async ({ page, baseURL }) => {
  const body = savedFiles('218ec32')
    .read('fence.html')
    .replace('https://example.org/wheelhouse/', baseURL ?? '')
  await page.route('**/blog.html', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto('blog.html')
  const figure = page.frameLocator('iframe')
  await expect(figure.locator('.figure-controls .is-met')).toContainText('The barge is aboard', slow)
  await expect(figure.getByRole('button', { name: /^Pod (dinghy|barge).*Running/ })).toHaveCount(2)
})

test('fences of 1.0.0 draw a sequence and a path', async ({ page, baseURL }) => {
  const { read } = savedFiles('cfe5aba')
  const body = read('fences.html').replace('https://example.org/wheelhouse/', baseURL ?? '')
  await page.route('**/blog.html', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto('blog.html')
  for (const [index, text] of [/tug.*StartContainer/s, /quay.*shoal.*refused/is].entries()) {
    const figure = page.locator('wheelhouse-cluster').nth(index)
    await figure.scrollIntoViewIfNeeded()
    await expect(figure.frameLocator('iframe').locator('.drawing')).toContainText(text, slow)
  }
})

test('a figure says that its link replays with different results', async ({ page }) => {
  const inputs = [{ type: 'exec', line: 'false', atMs: 30_000, result: 0 }]
  const run = { version: 2, seed: 1, topology: 1, inputs, untilMs: 31_000, choices: [], programs: {} }
  await page.goto(`embed/#w1:${deflateRawSync(JSON.stringify(run)).toString('base64url')}`)
  await expect(page.locator('.widget-problems')).toContainText('different results', slow)
})

test('links of 1.0.0 open their fences in the figure editor, with their special characters', async ({ page }) => {
  for (const [release, source, drawing] of [
    ['1.0.0', '--replicas=2', '2 of 2 pods Ready'],
    ['cfe5aba', 'note=<b>1+1</b> & 100%; #배', 'skiff'],
  ] as const) {
    // The links differ only in their fragments.
    await page.goto('about:blank')
    await page.goto(savedFiles(release).linkIn('figure-link.txt'))
    await expect(page.locator('.view-lines')).toContainText(source, slow)
    const figure = page.frameLocator('.figure-stage iframe:not(.is-preparing, [hidden])')
    await expect(figure.locator('.drawing')).toContainText(drawing, slow)
  }
})

test('a site that 1.1.0 published is updated, and has both stills of post.md', async ({ page }, info) => {
  const { pathOf, read } = savedFiles('b43722e')
  cpSync(pathOf('published'), info.outputPath('w'), { recursive: true })
  const publish = ['cli/wheelhouse.ts', 'publish', pathOf('post.md'), '--out', info.outputPath('w')]
  execFileSync(process.execPath, ['--import', 'tsx', ...publish])
  const post = marked.parse(read('post.md'), { async: false }).replace('</pre>', '$&<div style="height:300vh"></div>')
  const head = '<!doctype html><meta charset="utf-8"><script src="w/embed/figures.js"></script>'
  writeFileSync(info.outputPath('index.html'), head + post)
  const server = siteServer(info.outputPath(), '/')
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  try {
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)
    const frames = page.locator('iframe')
    const stills = page.locator('img:visible')
    await expect(stills.first()).toHaveAttribute('alt', /^A tug is replaced 배/)
    await expect(stills.last()).toHaveAttribute('alt', /skiff/)
    await stills.last().scrollIntoViewIfNeeded()
    await expect(frames.last().contentFrame().locator('.drawing')).toContainText('etcd', slow)
    await expect(frames).toHaveCount(1)
    await page.getByRole('button', { name: 'Run this cluster' }).first().click()
    await expect(frames.first().contentFrame().locator('body')).toContainText(/pod "tug-\S+" deleted/, slow)
  } finally {
    await page.close()
    server.close()
  }
})
