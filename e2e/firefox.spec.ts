// A smoke test in stock Firefox. Playwright drives only its own patched build reliably, so a script added to a copy of the
// site acts as the user and posts what it saw to the test's server.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { siteServer } from '../cli/site.ts'
import { findFirefox } from '../scripts/firefox.mjs'
import { expect, test } from './visit.ts'

type Report = { userAgent: string; passed: string[]; errors: string[] }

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
}

test('Firefox boots the cluster, applies a manifest and runs kubectl', { tag: '@soak' }, async () => {
  const firefox = findFirefox()
  if (!firefox) throw new Error('Firefox was not found. Install it (Debian: firefox-esr) or set FIREFOX_PATH.')
  const report = await runInFirefox(firefox)
  expect(report.userAgent).toContain('Firefox/')
  expect(report.errors).toEqual([])
  expect(report.passed).toEqual(['boot', 'labels', 'apply', 'steps', 'terminal', 'inspector', 'autosave'])
})

async function runInFirefox(firefox: string): Promise<Report> {
  const directory = mkdtempSync(join(tmpdir(), 'wheelhouse-firefox-'))
  const site = siteServer(copySite(join(directory, 'site')), '/')
  const server = createServer((request, response) => {
    if (request.url !== '/report') site.emit('request', request, response)
    else void json(request).then((report) => response.end(() => server.emit('report', report)))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/?seed=1`
  const profile = createProfile(join(directory, 'profile'))
  const browser = spawn(firefox, ['--headless', '--no-remote', '--profile', profile, url], {
    // Firefox refuses to run as root with another user's home directory.
    env: { ...process.env, HOME: directory, MOZ_HEADLESS_WIDTH: '1600', MOZ_HEADLESS_HEIGHT: '1000' },
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  let log = ''
  browser.stderr.on('data', (chunk) => (log += String(chunk)))
  const exited = once(browser, 'exit')
  try {
    const [report] = await Promise.race([
      once(server, 'report', { signal: AbortSignal.timeout(160_000) }),
      exited.then(([code]) => Promise.reject(new Error(`it exited with code ${code}`))),
    ])
    return report as Report
  } catch (cause) {
    throw new Error(`${firefox} sent no report: ${String(cause)}\n${log}`, { cause })
  } finally {
    browser.kill()
    await exited.catch(() => undefined)
    server.close().closeAllConnections()
    rmSync(directory, { recursive: true, force: true, maxRetries: 10 })
  }
}

/** The script runs before the page's own, so that it sees every error. */
function copySite(directory: string): string {
  cpSync(process.env['E2E_DIST'] ?? 'dist', directory, { recursive: true })
  const index = join(directory, 'index.html')
  writeFileSync(index, readFileSync(index, 'utf8').replace('<script', '<script src="smoke.js"></script><script'))
  writeFileSync(join(directory, 'smoke.js'), `(${actAsUser.toString()})()`)
  return directory
}

function createProfile(directory: string): string {
  mkdirSync(directory)
  const lines = Object.entries(preferences).map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`)
  writeFileSync(join(directory, 'user.js'), lines.join(''))
  return directory
}

/** Runs in the page, so it can use nothing else in this file. */
async function actAsUser(): Promise<void> {
  const report: Report = { userAgent: navigator.userAgent, passed: [], errors: [] }
  addEventListener('error', ({ message }) => report.errors.push(message))
  addEventListener('unhandledrejection', ({ reason }) => report.errors.push(String(reason)))
  addEventListener('securitypolicyviolation', ({ violatedDirective }) => report.errors.push(violatedDirective))
  const all = (selector: string, text = ''): HTMLElement[] =>
    [...document.querySelectorAll<HTMLElement>(selector)].filter((element) => element.textContent?.includes(text))
  const until = async (what: string, isDone: () => unknown): Promise<void> => {
    while (!isDone()) {
      if (performance.now() > 120_000) throw new Error(`timed out waiting for ${what}`)
      await new Promise((resolve) => setTimeout(resolve, 100))
    }
  }
  const check = async (name: string, isDone: () => unknown): Promise<void> => {
    await until(name, isDone)
    report.passed.push(name)
  }
  const click = async (selector: string, text = ''): Promise<void> => {
    await until(`${selector} ${text}`, () => all(selector, text)[0])
    all(selector, text)[0]?.click()
  }
  const isReadable = (name: string): boolean =>
    all('#diagram .react-flow *', name).some((label) => {
      const { width, right, bottom } = label.getBoundingClientRect()
      const px = (Number.parseFloat(getComputedStyle(label).fontSize) * width) / label.offsetWidth
      return label.childElementCount === 0 && px >= 11.9 && right <= innerWidth && bottom <= innerHeight
    })
  try {
    await check('boot', () => all('[aria-label*=" coredns-"][aria-label$=": Running"]')[0])
    await check('labels', () => ['etcd', 'kube-apiserver', 'kubelet', 'worker-3'].every(isReadable))
    await window.wheelhouse.setSpeed(10)
    await click('button.ui-button', 'Apply')
    await check('apply', () => all('#diagram [aria-label^="Pod hello-web"][aria-label*=": Running"]').length === 3)
    await click('.panels-menu')
    await click('[data-item="steps"]')
    await check('steps', () => all('.step-list', 'The pod is Ready')[0])
    await click('[data-tab="terminal"]')
    await until('the prompt', () => all('.xterm-rows', 'user@laptop')[0])
    await window.wheelhouse.exec('kubectl get deployment hello-web')
    await check('terminal', () => all('.xterm-rows', '3/3')[0])
    await click('[id="component:control-plane/kube-scheduler"]')
    await check('inspector', () => all('.inspector', 'What breaks without it')[0])
    await check('autosave', () => localStorage.getItem('wheelhouse.last-session'))
  } catch (error) {
    report.errors.push(String(error))
  }
  await fetch('/report', { method: 'POST', body: JSON.stringify(report) })
}
