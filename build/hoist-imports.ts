// Makes a worker's entry import every file that it needs. A worker has no preload links, so each level of imports
// would cost a round trip.
import { posix } from 'node:path'
import type { Plugin } from 'vite'

export function hoistImports(): Plugin {
  return {
    name: 'hoist-imports',
    renderChunk(code, { isEntry, imports }, _, { chunks }) {
      if (!isEntry) return null
      const indirect = imports.flatMap((name) => chunks[name]?.imports ?? []).filter((name) => !imports.includes(name))
      return [...new Set(indirect)].map((name) => `import './${posix.basename(name)}'\n`).join('') + code
    },
  }
}
