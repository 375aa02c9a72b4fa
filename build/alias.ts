// Apart from vite.config.ts, so that Vitest starts without loading every build plugin.
import { fileURLToPath } from 'node:url'

export const alias = [
  // React Flow imports the polyfill for React 18.
  { find: /^react-compiler-runtime$/, replacement: 'react/compiler-runtime' },
  // monaco-worker-manager imports the path that monaco-editor had before 0.56's exports map.
  { find: /^monaco-editor\/esm\/vs\/(.*)$/, replacement: 'monaco-editor/$1' },
  // monaco-yaml formats with Prettier (0.5 MB); we don't format with it.
  {
    find: /^prettier\/(standalone|plugins\/(yaml|estree))$/,
    replacement: fileURLToPath(new URL('../src/features/manifest-editor/code/no-prettier.ts', import.meta.url)),
  },
]
