import { utimesSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { temporaryDirectory } from '../cli/testing/invoke.ts'
import { fingerprint } from './build-stamp.mjs'

const stampOf = (files: Record<string, string>) => fingerprint(temporaryDirectory(files), ['src'])

it('is the same in another directory, at another time and with other tests', () => {
  const moved = temporaryDirectory({ 'src/a.ts': 'one', 'src/a.test.ts': '' })
  utimesSync(join(moved, 'src/a.ts'), 0, 0)
  expect(fingerprint(moved, ['src'])).toBe(stampOf({ 'src/a.ts': 'one' }))
})

it.each<Record<string, string>>([
  { 'src/a.ts': 'two' },
  { 'src/b.ts': 'one' },
  { 'src/a.ts': 'one', 'src/b/c.ts': '' },
])('changes with %j', (files) => {
  expect(stampOf(files)).not.toBe(stampOf({ 'src/a.ts': 'one' }))
})
