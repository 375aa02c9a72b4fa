import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import react from '@vitejs/plugin-react'
import { playwright } from '@vitest/browser-playwright'
import { normalizePath } from 'vite'
import { defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { alias } from './build/alias.ts'
import { chromiumArgs, findChromium } from './scripts/chromium.mjs'

const executablePath = findChromium()

/** Every directory with source. `scripts/collected-tests.test.ts` fails if a test file is in no project. */
const source = '{build,cli,common,e2e,embed,scripts,src,workers}'

/** Coverage and watch mode see only the modules that Vite loads. */
const needsVite = !process.argv.includes('run') || process.argv.includes('--coverage')

const transformed = {
  environment: 'node',
  testTimeout: 180_000,
  hookTimeout: 180_000,
  setupFiles: needsVite ? [] : ['scripts/compile-cache.mjs'],
  // Test files share modules: importing the engine and warming the JIT costs seconds per file otherwise.
  isolate: false,
  unstubGlobals: true,
  server: {
    deps: {
      // Generated and large: Node loads these faster than Vite transforms them.
      external: [/converters\/[\d.]+\.js$/, /apis\/descriptions\.js$/, /programs\/generated\//],
    },
  },
  experimental: { fsModuleCache: true },
}

function sourcesIn(directory: string): RegExp {
  const path = normalizePath(fileURLToPath(new URL(directory, import.meta.url)))
  return new RegExp(String.raw`^${path.replace(/\W/g, '\\$&')}(?!.*\.test\.ts$).*\.[jt]s$`)
}

/**
 * Node.js loads the engine without Vite's transforms. vi.resetModules() and vi.mock() then cannot reach it, so a test that
 * needs them there is named `*.reload.test.ts`.
 */
const native = { ...transformed, server: { deps: { external: ['workers/', 'common/'].map(sourcesIn) } } }

/** In a Node.js that cannot strip types itself, a loader in each worker costs about as much as it saves. */
const inNode = Reflect.get(process.features, 'typescript') && !needsVite ? native : transformed

/** Without timings from an earlier run, Vitest starts small files last. These are small for how long they run. */
const longestFiles =
  /(cli\/lessons\/.*\.(full|soak)|released\/.*\.full|actions\.full|\.property|scenarios|(seeds|memory)\.soak|(conformance|compatibility)\.full)\.test\.ts$/

/** Each change of project starts a new worker, which must import the engine and warm the JIT again. So projects are not mixed. */
function rankOf({ moduleId, project }: TestSpecification): number {
  // Its files are long and few, and would leave a core idle at the end.
  if (project.name.endsWith('reload')) return 0
  if (longestFiles.test(moduleId)) return 1
  // After a reset, the worker would have to load the modules again.
  return readFileSync(moduleId, 'utf8').includes('vi.resetModules') ? 3 : 2
}

class ByRank extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const ranked = (await super.sort(files)).map((file) => ({ file, rank: rankOf(file) }))
    return ranked.sort((a, b) => a.rank - b.rank).map(({ file }) => file)
  }
}

export default defineConfig({
  resolve: { alias },
  test: {
    sequence: { sequencer: ByRank },
    coverage: {
      provider: 'v8',
      // The page and the widget are left out: browser tests reach them, and those are not measured.
      include: ['{cli,common,workers}/**/*.ts'],
      exclude: ['**/*.{d,test,worker}.ts', '**/testing/**', 'cli/bench/**'],
      reporter: ['text-summary', 'html', 'json-summary'],
      reportOnFailure: true,
    },
    projects: [
      {
        extends: true,
        test: {
          ...inNode,
          name: 'node',

          // scripts/test-steps.mjs sets the variables: the command line's patterns do not apply to projects.
          include: (process.env['WHEELHOUSE_INCLUDE'] ?? '**/*.test.ts')
            .split(',')
            .map((pattern) => `${source}/${pattern}`),
          exclude: [
            '**/*.{browser,soak,package,reload}.test.{ts,tsx}',
            ...(process.env['WHEELHOUSE_EXCLUDE']?.split(',') ?? []),
          ],
        },
      },
      {
        extends: true,
        test: {
          ...inNode,
          name: 'soak',
          include: [
            `${source}/**/*.{soak,property}.test.ts`,
            'cli/bridge/http-bridge.test.ts',
            'e2e/released/format-2-runs.full.test.ts',
          ],
          env: { WHEELHOUSE_SOAK: '1' },
        },
      },
      { extends: true, test: { ...transformed, name: 'reload', include: [`${source}/**/*.reload.test.ts`] } },
      {
        extends: true,
        test: {
          ...transformed,
          name: 'soak-reload',
          include: [`${source}/**/*.property.reload.test.ts`],
          env: { WHEELHOUSE_SOAK: '1' },
        },
      },
      { test: { ...inNode, name: 'package', include: ['e2e/**/*.package.test.ts'], hookTimeout: 300_000 } },
      {
        extends: true,
        plugins: [react()],
        worker: { format: 'es' },
        optimizeDeps: { entries: ['src/**/*.{ts,tsx}', 'workers/*.ts'] },
        test: {
          name: 'browser',
          include: [`${source}/**/*.browser.test.{ts,tsx}`],
          testTimeout: 180_000,
          browser: {
            enabled: true,
            headless: true,
            screenshotFailures: false,
            provider: playwright({
              launchOptions: { ...(executablePath ? { executablePath } : {}), args: chromiumArgs },
            }),
            instances: [{ browser: 'chromium' }],
            commands: {
              nodeFingerprint: (_context, seed: number) =>
                execFileSync(process.execPath, ['--import', 'tsx', 'cli/fingerprint.ts', String(seed)], {
                  encoding: 'utf8',
                }).trim(),
            },
          },
        },
      },
    ],
  },
})
