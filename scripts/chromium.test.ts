import { expect, it } from 'vitest'
import { findChromium, findHeadlessChromium } from './chromium.mjs'

it.each([
  ['linux', {}, '/usr/bin/chromium'],
  ['linux', { PATH: '/bin:/snap/bin' }, '/snap/bin/chromium'],
  ['darwin', {}, '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome'],
  ['win32', { PROGRAMFILES: 'C:\\Program Files' }, 'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe'],
  ['win32', { LOCALAPPDATA: 'D:\\Local' }, 'D:\\Local\\Google\\Chrome\\Application\\chrome.exe'],
])('finds Chrome on %s with %j', (platform, env, installed) => {
  expect(findChromium({ platform, env }, (path) => path === installed)).toBe(installed)
  expect(findChromium({ platform, env }, () => false)).toBeUndefined()
})

it('prefers CHROMIUM_PATH and reports a wrong one', () => {
  const system = { platform: 'linux', env: { CHROMIUM_PATH: '/opt/chrome' } }
  expect(findChromium(system, () => true)).toBe('/opt/chrome')
  expect(() => findChromium(system, () => false)).toThrow('CHROMIUM_PATH does not exist: /opt/chrome')
})

it('prefers the headless shell, unless CHROMIUM_PATH is set', () => {
  const find = (env: Record<string, string>) => findHeadlessChromium({ platform: 'linux', env }, () => true)
  expect(find({})).toBe('/usr/bin/chromium-headless-shell')
  expect(find({ CHROMIUM_PATH: '/opt/chrome' })).toBe('/opt/chrome')
})
