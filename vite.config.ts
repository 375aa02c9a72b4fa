import { fileURLToPath } from 'node:url'
import react from '@vitejs/plugin-react'
import { defineConfig, type Plugin } from 'vite'
import { lessonBundle } from './cli/lessons/vite-plugin.ts'
import { article } from './embed/article/vite-plugin.ts'
import { embedElement } from './embed/build-element.ts'
import { widgetScenes } from './embed/build-scenes.ts'
import { serviceWorker } from './offline/build-service-worker.ts'
import { browserCheck } from './scripts/browser-check.ts'
import { pageGroups, workerGroups } from './scripts/chunk-groups.ts'
import { earlyWorker } from './scripts/early-worker.ts'
import { hoistImports } from './scripts/hoist-imports.ts'
import { isolatedEntries } from './scripts/isolated-entries.ts'
import { koreanFont } from './scripts/korean-font.ts'
import { licenses } from './scripts/licenses.ts'
import { workerChunkNames } from './scripts/worker-chunk-names.ts'

export const alias = [
  // monaco-worker-manager imports the path that monaco-editor had before 0.56's exports map.
  { find: /^monaco-editor\/esm\/vs\/(.*)$/, replacement: 'monaco-editor/$1' },
  // monaco-yaml formats with Prettier (0.5 MB); we don't format with it.
  {
    find: /^prettier\/(standalone|plugins\/(yaml|estree))$/,
    replacement: fileURLToPath(new URL('./src/features/manifest-editor/no-prettier.ts', import.meta.url)),
  },
]

/** Chunks split between modules only. A second copy of sha2.js keeps SHA-512, which boot does not use, out of the first load. */
function lazySha512(): Plugin {
  return {
    name: 'lazy-sha512',
    enforce: 'pre',
    resolveId: {
      filter: { id: /^@noble\/hashes\/sha2\.js$/ },
      async handler(source, importer) {
        const resolved = await this.resolve(source, importer)
        return resolved && !importer?.endsWith('/lib/hash.ts') ? `${resolved.id}?lazy` : resolved
      },
    },
  }
}

const licensePlugins = licenses()

export default defineConfig({
  base: './',
  plugins: [
    react(),
    koreanFont(),
    lessonBundle(),
    earlyWorker(),
    browserCheck(),
    isolatedEntries(),
    embedElement(process.env['WHEELHOUSE_URL']),
    widgetScenes(),
    article(process.env['WHEELHOUSE_URL']),
    licensePlugins.collect(),
    licensePlugins.emit,
    serviceWorker(),
  ],
  resolve: { alias },
  worker: {
    format: 'es',
    plugins: () => [lazySha512(), workerChunkNames(), hoistImports(), isolatedEntries(), licensePlugins.collect()],
    rolldownOptions: {
      output: {
        // The build ships the full license texts in a file of their own.
        comments: false,
        codeSplitting: { groups: workerGroups },
      },
    },
  },
  // The dependency scanner doesn't look inside workers: without this the first dev page load reloads itself.
  optimizeDeps: { entries: ['index.html', 'src/**/*.{ts,tsx}', 'workers/*.ts'] },
  build: {
    target: 'es2022',
    sourcemap: false,
    manifest: true,
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
    // In kB. The largest chunk is Monaco, which loads lazily; e2e/first-load.spec.ts has the budgets that matter.
    chunkSizeWarningLimit: 4000,
    rolldownOptions: {
      // Vite builds each worker inside a plugin callback, which this check takes for a slow plugin.
      checks: { bundlerTimings: false },
      preserveEntrySignatures: 'strict',
      input: { main: 'index.html', embed: 'embed/index.html' },
      output: {
        codeSplitting: { groups: pageGroups },
      },
    },
  },
})
