import type { Plugin } from 'vite'

/** Chunks split between modules only. A second copy of sha2.js keeps SHA-512, which boot does not use, out of the first load. */
export function lazySha512(): Plugin {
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
