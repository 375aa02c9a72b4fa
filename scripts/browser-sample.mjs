// Assigns the browser tests to steps. Playwright matches these patterns against file names, titles and tags.
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { tsImport } from 'tsx/esm/api'
import { outputOf, root } from './tools.mjs'

/** The main flows. */
export const core = String.raw`@core|\bmain-way\.spec\.ts`

/**
 * Playwright imports every file before it matches titles, unless it is given their names.
 * @returns {string[]} the names of the files with a main flow
 */
export function coreFiles() {
  const directory = join(root, 'e2e')
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.spec.ts'))
    .filter((file) => new RegExp(core).test(`${file} ${readFileSync(join(directory, file), 'utf8')}`))
    .map((file) => basename(file))
}

/** Tests of safety, lost work and what exams conceal, the random sittings and accessibility. */
export const always = String.raw`@always|(?<![\w-])(released\S*|data-loss|recovery|reload|sessions|storage|sitting|accessibility|screen-reader|first-load|terminal)\.spec\.ts`

/**
 * The tests that the step `e2e-sample` leaves to other commits. One with the tag `@drawn` was drawn by its own file.
 * @param {string} excluded a pattern for the tests of other steps
 * @returns {Promise<string[]>} lines for Playwright's `--test-list-invert`
 */
export async function undrawnTests(excluded) {
  const { drawSample } = await tsImport('../cli/testing/draw-sample.ts', import.meta.url)
  const listing = outputOf(['playwright', 'test', '--list', '--grep-invert', `${excluded}|@drawn`])
  const tests = listing.split('\n').filter((line) => line.includes(' › '))
  const drawn = new Set(drawSample(tests, tests.length / 4))
  return tests.filter((test) => !drawn.has(test))
}
