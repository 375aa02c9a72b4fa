// A post whose figures `wheelhouse publish` has drawn, under a sub-path.
import { execFileSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { marked } from 'marked'
import { siteServer } from '../../cli/site.ts'
import { violationsOf } from '../axe.ts'
import { expect, test } from '../visit.ts'

const fence =
  '~~~wheelhouse\n# view: workload:web\n# title: Two pods\nkubectl create deployment web --image=nginx --replicas=2\n~~~\n\nText.\n\n'
const pageOf = (markdown: string) =>
  `<!doctype html><html lang="en"><title>A post</title><script src="w/embed/figures.js"></script><main style="max-width:720px"><h1>A post</h1>${marked.parse(markdown, { async: false })}</main>`

test(
  'a figure is a still until it is pressed, and the page does not move when it is ready',
  { tag: '@isolated' },
  async ({ page }, info) => {
    const directory = info.outputPath()
    mkdirSync(directory, { recursive: true })
    writeFileSync(join(directory, 'post.md'), fence)
    writeFileSync(join(directory, 'index.html'), pageOf(fence.repeat(10)))
    writeFileSync(join(directory, 'changed.html'), pageOf(fence.replace('=2', '=3')))
    execFileSync(process.execPath, [
      '--import',
      'tsx',
      'cli/wheelhouse.ts',
      'publish',
      directory,
      '--out',
      join(directory, 'w'),
    ])
    const server = siteServer(directory, '/blog/')
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/blog/`
    try {
      await page.goto(address)
      const stills = page.locator('img:visible')
      await expect(stills).toHaveCount(10)
      await expect(stills.first()).toHaveAttribute('alt', /^Two pods.*Deployment web owns ReplicaSet/)
      const shifts = await page.evaluate(() => {
        const observer = new PerformanceObserver(() => undefined)
        observer.observe({ type: 'layout-shift', buffered: true })
        return observer.takeRecords().length
      })
      expect({ shifts, workers: page.workers(), frames: page.frames().length }).toEqual({
        shifts: 0,
        workers: [],
        frames: 1,
      })
      expect(await violationsOf(page)).toEqual([])

      await page.setViewportSize({ width: 390, height: 800 })
      await page.addStyleTag({ content: 'body{color:#eee;background:#111}' })
      await expect(stills.first()).toHaveAttribute('src', /narrow-dark\.svg$/)
      await page.getByRole('button', { name: 'Run this cluster' }).first().press('Enter')
      const textBelow = () =>
        page
          .locator('main > p')
          .first()
          .evaluate((element: HTMLElement) => element.offsetTop)
      const top = await textBelow()
      await expect(stills).toHaveCount(9, { timeout: 90_000 })
      await expect(page.frameLocator('iframe').getByText('deployment.apps/web created')).toBeVisible()
      await expect(page.locator('iframe')).toBeFocused()
      expect(await textBelow()).toBe(top)

      await page.goto(`${address}changed.html`)
      await expect(page.locator('iframe')).toHaveCount(1)
      await expect(stills).toHaveCount(0)
    } finally {
      await page.close()
      server.close()
    }
  },
)
