import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'
import { acyclicChunks } from './build/acyclic-chunks.ts'
import { alias } from './build/alias.ts'
import { article } from './build/article.ts'
import { browserCheck } from './build/browser-check.ts'
import { workerFiles } from './build/chunk-files.ts'
import { pageGroups, workerGroups } from './build/chunk-groups.ts'
import { compileHint } from './build/compile-hint.ts'
import { converterGroups, converters } from './build/converters.ts'
import { earlyWorker } from './build/early-worker.ts'
import { embedElement } from './build/embed-element.ts'
import { hoistImports } from './build/hoist-imports.ts'
import { inlineLazyStyles } from './build/inline-lazy-styles.ts'
import { isolatedEntries } from './build/isolated-entries.ts'
import { koreanFont } from './build/korean-font.ts'
import { lessonBundle } from './build/lesson-bundle.ts'
import { licenses } from './build/licenses.ts'
import { linkPreviews } from './build/link-previews.ts'
import { manual } from './build/manual.ts'
import { repositoryUrl } from './build/repository-url.ts'
import { scormFiles } from './build/scorm-files.ts'
import { search } from './build/search.ts'
import { serviceWorker } from './build/service-worker.ts'
import { splitLanguages } from './build/split-languages.ts'
import { widgetScenes } from './build/widget-scenes.ts'
import { xlsxFflate } from './build/xlsx-fflate.ts'

const licensePlugins = licenses()
const clusterWorker = workerFiles()

export default defineConfig({
  base: './',
  plugins: [
    react(),
    splitLanguages(),
    koreanFont(),
    inlineLazyStyles(),
    lessonBundle(),
    earlyWorker(clusterWorker.read),
    browserCheck(),
    isolatedEntries(),
    acyclicChunks(),
    xlsxFflate(),
    embedElement(process.env['WHEELHOUSE_URL']),
    widgetScenes(clusterWorker.read),
    article(process.env['WHEELHOUSE_URL']),
    manual(licensePlugins.collect(), repositoryUrl()),
    search(),
    linkPreviews(process.env['WHEELHOUSE_URL']),
    licensePlugins.collect(),
    licensePlugins.emit,
    scormFiles(),
    serviceWorker(),
  ],
  define: { 'import.meta.env.REPOSITORY_URL': JSON.stringify(repositoryUrl() ?? '') },
  resolve: { alias },
  worker: {
    format: 'es',
    plugins: () => [
      converters(),
      splitLanguages(),
      hoistImports(),
      clusterWorker.plugin,
      isolatedEntries(),
      acyclicChunks(),
      licensePlugins.collect(),
    ],
    rolldownOptions: {
      output: {
        // The build ships the full license texts in a file of their own.
        comments: false,
        chunkFileNames: 'assets/[name]-[hash].worker.js',
        codeSplitting: { groups: [...workerGroups, ...converterGroups] },
      },
    },
  },
  // The dependency scanner doesn't look inside workers: without this the first dev page load reloads itself.
  optimizeDeps: { entries: ['index.html', 'figure.html', 'src/**/*.{ts,tsx}', 'workers/*.ts'] },
  build: {
    target: 'es2022',
    sourcemap: false,
    manifest: true,
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
    // In kB. The largest chunk is Monaco, which loads lazily; e2e/page/first-load.spec.ts has the budgets that matter.
    chunkSizeWarningLimit: 4000,
    rolldownOptions: {
      // Vite builds each worker inside a plugin callback, which this check takes for a slow plugin.
      checks: { bundlerTimings: false },
      preserveEntrySignatures: 'allow-extension',
      input: { main: 'index.html', embed: 'embed/index.html', figure: 'figure.html' },
      output: {
        codeSplitting: { groups: pageGroups },
        postBanner: compileHint,
      },
    },
  },
})
