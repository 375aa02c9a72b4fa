// Starts stock browsers at a URL. Playwright drives only its own patched builds of Firefox and WebKit reliably.
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { bind } from '../../cli/bind.ts'
import { findFirefox } from '../../scripts/firefox.mjs'
import { findWebKit } from '../../scripts/webkit.mjs'
import { expect } from '../visit.ts'

export type Browser = {
  readonly name: string
  readonly userAgent: RegExp
  /** `home` is an empty directory. `track` takes each process, which the caller ends with its process group. */
  open(url: string, home: string, track: (child: ChildProcess) => void): Promise<void>
  /** For a browser without a tracked process. Its page would log errors once the server is gone. */
  close?(): Promise<void>
}

const [width, height] = [1600, 1000]

/** No first-run pages, which would take the foreground, and no background requests. */
const preferences = {
  'browser.aboutwelcome.enabled': false,
  'browser.preonboarding.enabled': false,
  'browser.shell.checkDefaultBrowser': false,
  'browser.startup.homepage_override.mstone': 'ignore',
  'datareporting.policy.dataSubmissionEnabled': false,
  'termsofuse.bypassNotification': true,
  'app.normandy.enabled': false,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'network.proxy.type': 0,
  'intl.accept_languages': 'en-US',
  // Without a GPU, each frame is drawn in software.
  'layout.frame_rate': 15,
}

export const firefox: Browser = {
  name: 'Firefox',
  userAgent: /Firefox\//,
  async open(url, home, track) {
    const executable = findFirefox()
    if (!executable) throw new Error('Firefox was not found. Install it (Debian: firefox-esr) or set FIREFOX_PATH.')
    const profile = join(home, 'profile')
    mkdirSync(profile)
    const lines = Object.entries(preferences).map(
      ([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`,
    )
    writeFileSync(join(profile, 'user.js'), lines.join(''))
    const size = { MOZ_HEADLESS_WIDTH: `${width}`, MOZ_HEADLESS_HEIGHT: `${height}` }
    track(start(executable, ['--headless', '--no-remote', '--profile', profile, url], { HOME: home, ...size }))
  },
}

export const webKit: Browser = {
  name: 'WebKit',
  userAgent: /AppleWebKit\/.*Version\/.*Safari\//,
  async open(url, home, track) {
    const found = findWebKit()
    if (!found) throw new Error('WebKitGTK was not found. Install webkit2gtk-driver and xvfb (Linux only).')
    const xvfb = start(found.xvfb, ['-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', `${width}x${height}x24`], {})
    track(xvfb)
    const [display] = await once(xvfb.stdout, 'data')
    const port = await freePort()
    const env = { HOME: home, DISPLAY: `:${String(display).trim()}`, GDK_BACKEND: 'x11', LANGUAGE: 'en_US' }
    // Without a GPU, Skia's GL threads sometimes crash in Mesa's software driver, and compositing there is slow.
    const software = { WEBKIT_SKIA_ENABLE_CPU_RENDERING: '1', WEBKIT_DISABLE_COMPOSITING_MODE: '1' }
    track(start(found.driver, [`--port=${port}`], { ...env, ...software }))
    const post = async (path: string, body: object): Promise<{ sessionId: string }> => {
      const response = await fetch(`http://127.0.0.1:${port}${path}`, { method: 'POST', body: JSON.stringify(body) })
      if (!response.ok) throw new Error(`WebDriver ${path}: ${await response.text()}`)
      return (await response.json()).value
    }
    await expect(() => fetch(`http://127.0.0.1:${port}/status`)).toPass({ timeout: 30_000 })
    const { sessionId } = await post('/session', { capabilities: { alwaysMatch: { pageLoadStrategy: 'none' } } })
    await post(`/session/${sessionId}/window/rect`, { width, height })
    await post(`/session/${sessionId}/url`, { url })
  },
}

function start(file: string, args: readonly string[], env: Readonly<Record<string, string>>) {
  return spawn(file, args, {
    env: { ...process.env, TZ: 'Asia/Seoul', ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: true,
  })
}

async function freePort(): Promise<number> {
  const server = createServer()
  const { port } = await bind(server, 0, '127.0.0.1')
  await once(server.close(), 'close')
  return port
}
