// `npm test [-- STEP…]`: runs the named steps or groups of steps, or else the group `default`.
// The last line is `N passed, N failed`, followed by `, N flaky` when a test needed a retry.
import { mkdirSync, readFileSync, rmSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import { isSiteCurrent } from './build-stamp.mjs'
import { fileTimes, slowestFiles, summary } from './test-reports.mjs'
import { groups, steps } from './test-steps.mjs'
import { root } from './tools.mjs'

/** The runners' JSON reports, with the duration of every test, stay here until the next run. */
const reports = join(root, 'node_modules', '.cache', 'test-reports')

const requested = (process.argv.length > 2 ? process.argv.slice(2) : ['default']).flatMap(
  (name) => groups.get(name) ?? name,
)
const unknown = requested.find((name) => !Object.hasOwn(steps, name))
if (unknown !== undefined) {
  console.error(`error: unknown step "${unknown}". Steps: ${Object.keys(steps).join(', ')}`)
  process.exit(1)
}
const selected = new Set(requested.flatMap((name) => [name, steps[name].needs]))
if (selected.has('build') && isSiteCurrent()) selected.delete('build')
const total = { passed: 0, flaky: [], failed: [] }
const timings = []
const files = []
/** By step: resolves when it has ended. */
const endings = new Map()

mkdirSync(reports, { recursive: true })
// `node` starts first, because a step of `checks` waits for its `build`.
await Promise.all([runLane('node'), runLane('checks')])
await runLane(undefined)
if (process.env.CI && files.length > 0) console.log(`\nSlowest files:\n${slowestFiles(files, 20)}`)
console.log(`\n${timings.join('\n')}\n\n${summary(total)}`)
process.exitCode = total.failed.length === 0 ? 0 : 1

/** @param {import('./test-steps.mjs').Step['lane']} lane */
async function runLane(lane) {
  for (const [name, step] of Object.entries(steps)) {
    if (step.lane !== lane || !selected.has(name)) continue
    endings.set(name, runAndCount(name, step))
    await endings.get(name)
  }
}

async function runAndCount(name, step) {
  await endings.get(step.needs)
  if (total.failed.includes(step.needs)) return
  const startMs = Date.now()
  console.log(`\n— ${name}`)
  const { passed = 0, flaky = [], failed = [] } = await runStep(name, step)
  total.passed += passed
  total.flaky.push(...flaky)
  total.failed.push(...failed)
  timings.push(`${failed.length === 0 ? '✓' : '✗'} ${name} (${((Date.now() - startMs) / 1000).toFixed(1)} s)`)
}

/** @returns {Promise<Partial<import('./test-reports.mjs').Results>>} */
async function runStep(name, { start, read }) {
  const file = join(reports, `${name}.json`)
  rmSync(file, { force: true })
  try {
    const succeeded = await start(file)
    if (!read) return succeeded ? { passed: 1 } : { failed: [name] }
    const report = JSON.parse(readFileSync(file, 'utf8'))
    const results = read(report)
    for (const time of fileTimes(report))
      files.push({ ...time, file: relative(root, resolve(root, time.file)), step: name })
    if (!succeeded && results.failed.length === 0) results.failed.push(`${name}: an error occurred outside the tests`)
    return results
  } catch (error) {
    return { failed: [`${name}: no report (${error.message})`] }
  }
}
