// Opens the files in a release's `saved` directory in the page. The links' addresses before `#` are stand-ins.
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { Page } from '@playwright/test'
import { exec, expect } from '../visit.ts'
import { writeStorage } from './write-storage.ts'

export const lesson = (page: Page) => page.locator('.lesson')
export const isReady = (page: Page) => expect(lesson(page)).toHaveAttribute('data-ready', 'true', { timeout: 90_000 })

export async function expectCommands(page: Page, lines: readonly string[]) {
  await page.evaluate(() => window.wheelhouse.setSpeed(10))
  for (const line of lines) expect(await exec(page, line), line).toBe(0)
}

export function savedFiles(release: string, storageFile = 'browser-storage.json') {
  const pathOf = (name: string) => fileURLToPath(new URL(`${release}/saved/${name}`, import.meta.url))
  const read = (name: string) => readFileSync(pathOf(name), 'utf8').trim()
  const linkIn = (name: string) => read(name).replace('https://example.org/wheelhouse/', './')

  /** Writes the saved storage before the page loads. */
  async function restoreStorage(page: Page, overrides: Readonly<Record<string, string>> = {}, site?: string) {
    await page.route('**/blank', (route) =>
      route.fulfill({ contentType: 'text/html', body: '<link rel="icon" href="data:,">' }),
    )
    await page.goto(site ? new URL('blank', site).href : 'blank')
    await page.evaluate(writeStorage, { text: read(storageFile), overrides })
  }

  return { pathOf, read, linkIn, restoreStorage }
}
