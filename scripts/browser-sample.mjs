// Chooses the browser tests that the step `e2e-sample` leaves to other commits.
import { tsImport } from 'tsx/esm/api'
import { outputOf } from './tools.mjs'

const { drawSample } = await tsImport('../cli/testing/draw-sample.ts', import.meta.url)

/** Tests of safety, lost work and what exams conceal. Playwright matches this against file names, titles and tags. */
export const always = String.raw`@always|(?<![\w-])(released\S*|recovery|reload|sessions|storage)\.spec\.ts`

/**
 * @param {string} excluded a pattern for the tests of other steps
 * @returns {string[]} lines for Playwright's `--test-list-invert`
 */
export function undrawnTests(excluded) {
  const listing = outputOf(['playwright', 'test', '--list', '--grep-invert', excluded])
  const tests = listing.split('\n').filter((line) => line.includes(' › '))
  const drawn = new Set(drawSample(tests, tests.length / 4))
  return tests.filter((test) => !drawn.has(test))
}
