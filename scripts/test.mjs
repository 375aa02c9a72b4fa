// `npm test [-- STEP…]`: runs the named steps, or the default ones. `npm run test:full` names the rest, except those of `test:soak`.
// The last line is `N passed, N failed`, followed by `, N flaky` when a test needed a retry.
// A sampled step does not start after `SAMPLE_DEADLINE`, in seconds since the epoch, and is then listed as not run.
import { spawnSync } from 'node:child_process'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { always, undrawnTests } from './browser-sample.mjs'
import { isSiteCurrent } from './build-stamp.mjs'
import { playwrightResults, summary, vitestResults } from './test-reports.mjs'
import { checkTypes, root, run } from './tools.mjs'

/** The runners' JSON reports, with the duration of every test, stay here until the next run. */
const reports = join(root, 'node_modules', '.cache', 'test-reports')

/** The simulation allocates many short-lived objects, and spends less time collecting them in a larger young generation. */
const youngHeap = '--max-semi-space-size=64'

const vitest = (project, flags, env = {}, node = undefined) => ({
  start: (report) =>
    run(
      [
        ...`vitest run --project ${project} --reporter default --reporter json`.split(' '),
        '--outputFile',
        report,
        ...flags,
      ],
      { NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ''} ${youngHeap}`, ...env },
      node,
    ),
  read: vitestResults,
})

const playwright = (...flags) => ({
  needs: 'build',
  start: (report) =>
    run(['playwright', 'test', '--reporter', 'list,json', ...flags], { PLAYWRIGHT_JSON_OUTPUT_NAME: report }),
  read: playwrightResults,
})

/** Vitest leaves one core free by default, but these tests are CPU-bound and none depends on timing. */
const allCores = '--maxWorkers=100%'

/** A file of the `node` project with this in its name is slow, and `unit` leaves it to `unit-full`. */
const slowMark = '.full.'

const lessonTests = 'cli/lessons/built-in-rest.full.test.ts'

/** These need bubblewrap, which cannot run in a default Docker container, so they have their own step. */
const sandboxTests = ['cli/conformance/sandboxed-kubectl.test.ts']

/** Playwright matches this against file names, titles and tags. */
const core = String.raw`@core|\b(main-way|first-load|terminal|data-loss)\.spec\.ts`
const outsideFull = `${core}|@long|@soak`

/** @param {string} report */
function startSample(report) {
  const list = join(reports, 'undrawn.txt')
  const excluded = `${outsideFull}|${always}`
  writeFileSync(list, undrawnTests(excluded).join('\n'))
  return playwright('--grep-invert', excluded, '--test-list-invert', list).start(report)
}

const steps = {
  lockfile: { start: () => run(['node', 'scripts/check-lock.mjs']) },
  types: { start: () => checkTypes(['workers', 'guest', 'src', 'cli', 'e2e']) },
  lint: { start: () => [run(['biome', 'ci', '.']), run(['oxlint', '--type-aware'])].every(Boolean) },
  knip: { start: () => run(['knip']) },
  // No retry: a property test that fails once has found a bug.
  unit: vitest('node', [allCores], { WHEELHOUSE_EXCLUDE: [`**/*${slowMark}*`, ...sandboxTests].join() }),
  browser: vitest('browser', ['--retry', '1']),
  build: { start: () => run(['node', 'scripts/build.mjs']) },
  e2e: playwright('--grep', core, '--grep-invert', '@soak'),
  'unit-full': vitest('node', [allCores, slowMark], { WHEELHOUSE_EXCLUDE: lessonTests }, process.env.UNIT_FULL_NODE),
  sandbox: vitest('node', sandboxTests),
  package: { needs: 'build', ...vitest('package', [allCores]) },
  'e2e-always': playwright('--grep', always, '--grep-invert', outsideFull),
  lessons: { isSampled: true, ...vitest('node', [lessonTests], {}, process.env.UNIT_FULL_NODE) },
  'e2e-sample': { isSampled: true, ...playwright(), start: startSample },
  'e2e-full': playwright('--grep-invert', outsideFull),
  'e2e-long': playwright('--grep', '@long'),
  soak: { needs: 'build', ...vitest('soak', [allCores]) },
  'soak-e2e': playwright('--grep', '@soak'),
}

const defaultSteps = ['lockfile', 'types', 'lint', 'knip', 'unit', 'browser', 'build', 'e2e']
const requested = process.argv.length > 2 ? process.argv.slice(2) : defaultSteps
const unknown = requested.find((name) => !Object.hasOwn(steps, name))
if (unknown !== undefined) {
  console.error(`error: unknown step "${unknown}". Steps: ${Object.keys(steps).join(', ')}`)
  process.exit(1)
}
const deadlineMs = Number(process.env.SAMPLE_DEADLINE || Number.POSITIVE_INFINITY) * 1000
if (Number.isNaN(deadlineMs)) {
  console.error(`error: SAMPLE_DEADLINE must be in seconds since the epoch, got "${process.env.SAMPLE_DEADLINE}"`)
  process.exit(1)
}
const selected = new Set(isSiteCurrent() ? requested : requested.flatMap((name) => [name, steps[name].needs]))
const total = { passed: 0, flaky: [], failed: [] }
const timings = []

process.env.SAMPLE_SEED ||= commitSeed()
const seedLine = `Lessons, tasks and browser tests are sampled with SAMPLE_SEED=${process.env.SAMPLE_SEED}`
console.log(seedLine)

mkdirSync(reports, { recursive: true })
for (const [name, step] of Object.entries(steps)) {
  if (!selected.has(name) || total.failed.includes(step.needs)) continue
  if (step.isSampled && Date.now() > deadlineMs) {
    timings.push(`NOT RUN ${name}: out of time. Run it with SAMPLE_SEED=${process.env.SAMPLE_SEED} npm test -- ${name}`)
    continue
  }
  console.log(`\n— ${name}`)
  const startMs = Date.now()
  const { passed, flaky, failed } = runStep(name, step)
  total.passed += passed
  total.flaky.push(...flaky)
  total.failed.push(...failed)
  timings.push(`${failed.length === 0 ? '✓' : '✗'} ${name} (${((Date.now() - startMs) / 1000).toFixed(1)} s)`)
}
console.log(`\n${timings.join('\n')}\n${seedLine}\n\n${summary(total)}`)
process.exitCode = total.failed.length === 0 ? 0 : 1

/** @returns {string} The start of the commit's hash as a decimal number, or 0 without git or a repository. */
function commitSeed() {
  const { status, stdout } = spawnSync('git', ['rev-parse', 'HEAD'], { cwd: root, encoding: 'utf8' })
  return status === 0 ? String(Number.parseInt(stdout.slice(0, 6), 16)) : '0'
}

/** @returns {import('./test-reports.mjs').Results} */
function runStep(name, { start, read }) {
  const report = join(reports, `${name}.json`)
  rmSync(report, { force: true })
  const succeeded = start(report)
  if (!read) return { passed: succeeded ? 1 : 0, flaky: [], failed: succeeded ? [] : [name] }
  try {
    const results = read(JSON.parse(readFileSync(report, 'utf8')))
    if (!succeeded && results.failed.length === 0) results.failed.push(`${name}: an error occurred outside the tests`)
    return results
  } catch (error) {
    return { passed: 0, flaky: [], failed: [`${name}: no report (${error.message})`] }
  }
}
