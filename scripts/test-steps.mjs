// The steps of scripts/test.mjs, in the order in which they start within their lane.

import { execFileSync } from 'node:child_process'
import { playwrightResults, vitestResults } from './test-reports.mjs'
import { root, runAsync, typeChecks } from './tools.mjs'

/**
 * @typedef {object} Step
 * @property {(report: string) => Promise<boolean>} start
 * @property {(report: object) => import('./test-reports.mjs').Results} [read]
 * @property {string} [needs] a step that must have passed
 * @property {'checks' | 'node'} [lane] The two lanes run side by side. `node` has the steps that keep every core busy, and `checks`
 * those that would leave cores idle. The other steps follow, each with the machine to itself.
 */

/** The simulation allocates many short-lived objects, and spends less time collecting them in a larger young generation. */
const youngHeap = '--max-semi-space-size=64'

/** @returns {Step} */
const commands = (...list) => ({
  async start() {
    const results = []
    for (const command of list) results.push(await runAsync(command))
    return results.every(Boolean)
  },
})

/** @returns {Step} */
const vitest = (
  project,
  flags,
  { include = [], exclude = [], node = undefined, env = {}, reporter = 'default' } = {},
) => ({
  start: (report) =>
    runAsync(
      [
        ...`vitest run --project ${project} --reporter ${reporter} --reporter json --outputFile`.split(' '),
        report,
        ...flags,
      ],
      {
        NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ''} ${youngHeap}`,
        ...env,
        ...(include.length > 0 && { WHEELHOUSE_INCLUDE: include.join() }),
        ...(exclude.length > 0 && { WHEELHOUSE_EXCLUDE: exclude.join() }),
      },
      node,
    ),
  read: vitestResults,
})

/** Those of playwright.config.ts, and the report. */
const playwrightReporters = 'line,./e2e/fixtures/load-budget.ts,json'

/** @returns {Step} */
const playwright = (flags, env = {}) => ({
  needs: 'build',
  start: (report) =>
    runAsync(['playwright', 'test', '--reporter', playwrightReporters, ...flags], {
      ...env,
      PLAYWRIGHT_JSON_OUTPUT_NAME: report,
    }),
  read: playwrightResults,
})

/** Vitest leaves one core free by default, but these tests are CPU-bound and none depends on timing. */
const allCores = '--maxWorkers=100%'

/** Below a top-level directory: tests that are marked as long, random ones, and those that take a whole cluster through a topic. */
const longTests = ['**/*.full.*test.ts', '**/*.property.test.ts', 'cluster/*.test.ts']

/** These need bubblewrap, which cannot run in a default Docker container, so they have their own step. */
const sandboxTests = ['cli/conformance/sandboxed-kubectl.test.ts']

/** For the steps that `TEST_NODE` does not move to another Node.js. The sandbox holds only the system's libraries. */
const ownNode = { node: process.execPath }

/** For Vitest in the lane `checks`: on a terminal, its live summary and that of the other lane would overwrite each other. */
const noLiveSummary = { reporter: process.stdout.isTTY ? 'minimal' : 'default' }

/** An old Node.js loads the engine in other ways. These try each: in a unit test, behind a server, and in a page flow. */
const smokeTests = [
  'workers/cluster/scenarios/scenarios.test.ts',
  'cli/site.test.ts',
  'cli/bridge/served-cluster.test.ts',
  'e2e/page/returning.reload.test.ts',
]

/**
 * The commit selects the seeds, so that a failure repeats: see `rotatedSeeds`.
 * @param {(env: Record<string, string>) => Step} stepWith
 * @returns {Step}
 */
const rotated = (stepWith) => ({
  ...stepWith({}),
  needs: 'build',
  start(report) {
    const commit = () => execFileSync('git', ['rev-parse', 'HEAD'], { cwd: root, encoding: 'utf8' })
    const rotation = process.env.SOAK_ROTATION ?? String(Number.parseInt(commit().slice(0, 4), 16))
    console.log(`To repeat these seeds, set SOAK_ROTATION=${rotation}`)
    return stepWith({ SOAK_ROTATION: rotation }).start(report)
  },
})

const outsideUnit = [...longTests.map((pattern) => `*/${pattern}`), ...sandboxTests]

/** The browser tests of the diagram, the widget and the editor, of safety, stored data and accessibility, and of the first load. */
const always = String.raw`@always|(diagram|embed|editor|accessibility|other-browsers)[\\/]|(?<![\w-])(released\S*|data-loss|recovery|reload|sessions|storage|share-link|sitting|first-load|terminal|view-app)\.spec\.ts`

/** @type {Record<string, Step>} */
export const steps = {
  lockfile: { lane: 'checks', ...commands(['node', 'scripts/check-lock.mjs']) },
  types: { lane: 'checks', ...commands(...typeChecks) },
  lint: { lane: 'checks', ...commands(['biome', 'ci', '.'], ['oxlint', '--type-aware']) },
  knip: { lane: 'checks', ...commands(['knip']) },
  package: { lane: 'checks', needs: 'build', ...vitest('package', [allCores], { ...ownNode, ...noLiveSummary }) },
  // Page flows often wait in real time, and each further worker would have to warm up the engine and the converters.
  'unit-reload': { lane: 'checks', ...vitest('reload', ['--maxWorkers=50%'], noLiveSummary) },
  sandbox: { lane: 'checks', ...vitest('node', sandboxTests, { ...ownNode, ...noLiveSummary }) },
  build: { lane: 'node', start: () => runAsync(['node', 'scripts/build.mjs'], {}, process.execPath) },
  // No retry: a property test that fails once has found a bug.
  unit: { lane: 'node', ...vitest('node', [allCores], { exclude: outsideUnit }) },
  smoke: { lane: 'node', ...vitest('node', ['--project', 'reload', allCores, ...smokeTests], ownNode) },
  'unit-full': { lane: 'node', ...vitest('node', [allCores], { include: longTests }) },
  e2e: playwright(['--grep', '@core']),
  browser: vitest('browser', ['--retry', '1']),
  'e2e-full': playwright(['--grep', always, '--grep-invert', '@core|@soak']),
  'e2e-rest': playwright(['--grep-invert', `@core|@soak|${always}`]),
  soak: rotated((env) => vitest('soak', ['--project', 'soak-reload', allCores], { env })),
  'soak-e2e': rotated((env) => playwright(['--grep', '@soak'], env)),
}

export const groups = new Map([
  ['default', ['lockfile', 'types', 'lint', 'knip', 'build', 'unit', 'e2e']],
  ['full', ['browser', 'unit-full', 'unit-reload', 'sandbox', 'package', 'e2e-full']],
])
