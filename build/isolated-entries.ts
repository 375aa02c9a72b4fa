// Fails a build in which a chunk imports an entry, because entries have side effects. WebKit evaluates a worker's entry
// again when a chunk imports it, and importing the CLI's entry from the SDK would run the CLI.
import type { Plugin } from 'vite'

export function isolatedEntries(): Plugin {
  return {
    name: 'isolated-entries',
    generateBundle(_, bundle) {
      const chunks = Object.values(bundle).filter((file) => file.type === 'chunk')
      for (const { fileName: entry } of chunks.filter(({ isEntry }) => isEntry)) {
        const importer = chunks.find(({ imports, dynamicImports }) => [...imports, ...dynamicImports].includes(entry))
        if (importer) this.error(`${importer.fileName} imports the entry ${entry}; move the shared code to a chunk`)
      }
    },
  }
}
