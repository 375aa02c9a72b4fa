import { expect, it } from 'vitest'
import { nearestTests } from './nearest-tests.mjs'

const sources = new Map([
  ['a/main.ts', "const part = () => import('./part.ts')"],
  ['a/main.test.ts', "import { main } from './main.ts'"],
  ['a/part.soak.test.ts', "import { part } from './part.ts'"],
  ['b/all.ts', "import { main } from '../a/main.ts'"],
  ['b/all.test.ts', "import { all } from './all.ts'"],
])

it('selects the tests that are the fewest imports away, without soak tests', () => {
  expect(nearestTests(['a/part.ts'], sources)).toEqual(['a/main.test.ts'])
})

it('selects a changed test itself, and nothing for a file that nothing imports', () => {
  expect(nearestTests(['b/all.test.ts', 'README.md'], sources)).toEqual(['b/all.test.ts'])
})
