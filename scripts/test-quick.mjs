// `npm run test:quick [-- REF]`: lints, type-checks and tests the files that differ from REF.
// Without REF it takes the uncommitted changes, or the last commit when there are none.
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { nearestTests } from './nearest-tests.mjs'
import { checkTypes, root, run } from './tools.mjs'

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
const sources = new Map(
  [...gitFiles('ls-files'), ...untracked].filter(isCode).map((path) => [path, readFileSync(join(root, path), 'utf8')]),
)
const tests = [...new Set(['e2e/tidy.test.ts', ...nearestTests(changed, sources)])]
const scenarios = changed
  .filter((path) => /^workers\/cluster\/scenarios\/.*\.txt$/.test(path))
  .map((path) => basename(path))
const typed = changed.filter((path) => /\.tsx?$/.test(path))
const projects = [
  '--project',
  'node',
  ...(tests.some((path) => path.includes('.browser.')) ? ['--project', 'browser'] : []),
]

console.log(`${changed.length} changed files: running ${tests.length} test files and ${scenarios.length} scenarios`)
const results = {
  biome:
    changed.length === 0 || run(['biome', 'ci', '--no-errors-on-unmatched', '--files-ignore-unknown=true', ...changed]),
  oxlint: typed.length === 0 || run(['oxlint', '--type-aware', ...typed]),
  types: typed.length === 0 || checkTypes(['workers', 'src', 'cli', 'e2e']),
  tests: run(['vitest', 'run', ...projects, ...tests]),
  scenarios:
    scenarios.length === 0 || run(['vitest', 'run', '--project', 'node', 'scenarios.test', '-t', scenarios.join('|')]),
}
const failed = Object.keys(results).filter((name) => !results[name])
console.log(failed.length === 0 ? 'All quick checks passed' : `Failed: ${failed.join(', ')}`)
process.exitCode = failed.length === 0 ? 0 : 1
