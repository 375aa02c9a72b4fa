// `npm run test:quick [-- REF]`: lints, type-checks and tests the files that differ from REF.
// Without REF it takes the uncommitted changes, or the last commit when there are none.
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { changedLessons, nearestTests } from './nearest-tests.mjs'
import { root, run, typeChecks } from './tools.mjs'

/** The existing files that a git command lists. */
function gitFiles(command, ...args) {
  const { status, stdout, stderr, error } = spawnSync('git', [command, '-z', ...args], { cwd: root, encoding: 'utf8' })
  if (status !== 0) {
    console.error(`error: cannot list the changed files: ${error?.message ?? stderr.trim()}`)
    process.exit(1)
  }
  return stdout.split('\0').filter((path) => path !== '' && existsSync(join(root, path)))
}

const [ref] = process.argv.slice(2)
const untracked = gitFiles('ls-files', '--others', '--exclude-standard')
const changed = [...gitFiles('diff', '--name-only', ref ?? 'HEAD', '--'), ...untracked]
if (changed.length === 0 && ref === undefined) changed.push(...gitFiles('show', '--name-only', '--format='))

const isCode = (path) => /\.(tsx?|mjs)$/.test(path)
const files = [...gitFiles('ls-files'), ...untracked]
const sources = new Map(files.filter(isCode).map((path) => [path, readFileSync(join(root, path), 'utf8')]))
const { tests: nearest, indirect, untested } = nearestTests(changed, sources)
const lessons = changedLessons(changed, files)
const tests = [...new Set(['e2e/tidy.test.ts', ...nearest])]
const scenarios = changed
  .filter((path) => /^workers\/cluster\/scenarios\/.*\.txt$/.test(path))
  .map((path) => basename(path))
const typed = changed.filter((path) => /\.tsx?$/.test(path))
const projects = [
  '--project',
  'node',
  '--project',
  'reload',
  ...(tests.some((path) => path.includes('.browser.')) ? ['--project', 'browser'] : []),
]

console.log(
  `${changed.length} changed files: running ${tests.length} test files, ${scenarios.length} scenarios and ${lessons.length} lessons`,
)
const results = {
  biome:
    changed.length === 0 || run(['biome', 'ci', '--no-errors-on-unmatched', '--files-ignore-unknown=true', ...changed]),
  oxlint: typed.length === 0 || run(['oxlint', '--type-aware', ...typed]),
  types: typed.length === 0 || typeChecks.map((command) => run(command)).every(Boolean),
  tests: run(['vitest', 'run', ...projects, ...tests]),
  scenarios:
    scenarios.length === 0 || run(['vitest', 'run', '--project', 'node', 'scenarios.test', '-t', scenarios.join('|')]),
  lessons: lessons
    .map((directory) => run(['node', '--import', 'tsx', 'cli/wheelhouse.ts', 'lesson', 'test', directory]))
    .every(Boolean),
}
for (const [heading, paths] of [
  ['Possibly untested: the tests import these files only through other modules', indirect],
  ['Untested: none of the tests imports these files', untested],
])
  if (paths.length > 0) console.log([heading, ...paths].join('\n  '))
const gaps = indirect.length + untested.length
const passed =
  gaps === 0 ? 'All quick checks passed' : `No check failed, but ${gaps} of the changed files had no direct test`
const failed = Object.keys(results).filter((name) => !results[name])
console.log(failed.length === 0 ? passed : `Failed: ${failed.join(', ')}`)
process.exitCode = failed.length === 0 ? 0 : 1
