import { expect, it } from 'vitest'
import { compareReleases } from './compare-releases.ts'

it.each([
  ['0.4.0', '0.5.0-dev', -1],
  ['0.5.0-dev', '0.5.0', -1],
  ['0.5.0', '0.5.0-dev', 1],
  ['0.9.0', '0.10.0', -1],
  ['old', '0.5.0', 1],
])('orders %s against %s', (release, own, sign) => {
  expect(Math.sign(compareReleases(release, own))).toBe(sign)
})
