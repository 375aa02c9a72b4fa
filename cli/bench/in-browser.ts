// A build that is served, and a Chromium to look at it, for as long as something is measured.
import { spawn } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Browser, chromium } from 'playwright'
import { chromiumArgs, findChromium } from '../../scripts/chromium.mjs'
import type { Measure } from './measure.ts'

const port = 4197
/** Where the build is served. */
export const address = `http://127.0.0.1:${port}/`
export const viewport = { width: 1440, height: 900 }

/** `args` are further flags of Chromium. */
export async function* inBrowser(
  folder: string,
  measure: (browser: Browser) => AsyncGenerator<Measure>,
  args: readonly string[] = [],
): AsyncGenerator<Measure> {
  const executablePath = findChromium()
  const browser = await chromium.launch({
    ...(executablePath ? { executablePath } : {}),
    args: [...chromiumArgs, ...args],
  })
  const server = spawn(process.execPath, ['scripts/serve.mjs', folder, '/', String(port)], { stdio: 'ignore' })
  try {
    await answers()
    yield* measure(browser)
  } finally {
    server.kill()
    await browser.close()
  }
}

async function answers(): Promise<void> {
  for (let i = 0; i < 50; i++) {
    const response = await fetch(address).catch(() => undefined)
    if (response?.ok) return
    await sleep(100)
  }
  throw new Error(`nothing answers at ${address}`)
}
