// Serves a build and runs Chromium for the duration of a measurement.
import { spawn } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Browser, chromium, type LaunchOptions, type Page } from 'playwright'
import { chromiumArgs, findChromium } from '../../scripts/chromium.mjs'
import type { Measure } from './measure.ts'

const defaultPort = 4197
/** Where `inBrowser` serves the build. */
export const address = `http://127.0.0.1:${defaultPort}/`
export const viewport = { width: 1440, height: 900 }

/** `args` are additional Chromium flags. */
export async function* inBrowser(
  folder: string,
  measure: (browser: Browser) => AsyncGenerator<Measure>,
  args: readonly string[] = [],
): AsyncGenerator<Measure> {
  const server = await serveBuild(folder, defaultPort)
  let browser: Browser | undefined
  try {
    browser = await chromium.launch(launchOptions(args))
    yield* measure(browser)
  } finally {
    server.stop()
    await browser?.close()
  }
}

export function launchOptions(args: readonly string[] = []): LaunchOptions {
  const executablePath = findChromium()
  return { ...(executablePath ? { executablePath } : {}), args: [...chromiumArgs, ...args] }
}

/** Resolves when the server responds. */
export async function serveBuild(folder: string, port: number): Promise<{ address: string; stop: () => void }> {
  const server = spawn(process.execPath, ['scripts/serve.mjs', folder, '/', String(port)], { stdio: 'ignore' })
  const site = { address: `http://127.0.0.1:${port}/`, stop: () => void server.kill() }
  for (let attempt = 0; attempt < 200; attempt++) {
    const response = await fetch(site.address).catch(() => undefined)
    if (response?.ok) return site
    await sleep(100)
  }
  site.stop()
  throw new Error(`the server at ${site.address} did not start`)
}

/** Runs a line in the page's terminal, and throws if it fails. */
export async function exec(page: Page, line: string): Promise<void> {
  if ((await page.evaluate((text) => window.wheelhouse?.exec(text), line)) !== 0)
    throw new Error(`${line.split('\n')[0]} failed`)
}

// A locator backs off to half a second between its looks, which is much of a result.
export const looking = { polling: 20, timeout: 300_000 }

export function waitFor(page: Page, selector: string): Promise<unknown> {
  return page.waitForFunction((wanted) => document.querySelector(wanted) !== null, selector, looking)
}

export async function rendererCpuMs(browser: Browser): Promise<number> {
  const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo')
  return processInfo.reduce((sum, { type, cpuTime }) => sum + (type === 'renderer' ? 1000 * cpuTime : 0), 0)
}
