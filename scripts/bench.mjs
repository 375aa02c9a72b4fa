// `npm run bench`: bundles the benchmarks like the page (a TypeScript loader would slow down every function), and runs them with
// the garbage collector exposed.
import { spawnSync } from 'node:child_process'
import { build } from 'vite'
import { isSiteCurrent } from './build-stamp.mjs'

// The page benchmarks use the production build.
if (!isSiteCurrent() && spawnSync(process.execPath, ['scripts/build.mjs'], { stdio: 'ignore' }).status !== 0)
  throw new Error('the build failed: run npm run build to see why')

// One level below the root, as `packagePath` expects of a bundle.
const outDir = '.bench'
await build({
  configFile: false,
  logLevel: 'error',
  publicDir: false,
  build: { ssr: 'cli/bench.ts', outDir, emptyOutDir: true, target: 'node20', minify: false },
})
const { status } = spawnSync(
  process.execPath,
  ['--expose-gc', '--max-old-space-size=8192', `${outDir}/bench.js`, ...process.argv.slice(2)],
  { stdio: 'inherit' },
)
process.exit(status ?? 1)
