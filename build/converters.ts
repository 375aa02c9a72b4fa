// Gives each converter a chunk that needs none of the worker's code. The CLI can then use the page's copy: see
// scripts/share-chunks.mjs.
import { build } from 'esbuild'
import type { Plugin } from 'vite'

const converter = /converters[\\/]([\d.]+)\.js$/

/** A group takes its modules' imports along, unless an earlier group has them. */
export const converterGroups = [
  { name: 'descriptions', test: /apis[\\/]descriptions\.js$/ },
  { name: 'catalog', test: /generated[\\/]catalog\.js$/ },
  {
    debugName: 'converters',
    name: (id: string): string | null => converter.exec(id)?.[1]?.replace(/^/, 'converter-') ?? null,
  },
]

/** Bundles a converter's libraries into it. The data that it shares and earlier converters have chunks of their own. */
export function converters(): Plugin {
  const shared = [
    'apis/descriptions',
    ...['catalog', 'engine', 'packages', 'sqlite'].map((name) => `generated/${name}`),
  ]
  const external = [...shared.map((path) => `*/${path}.js`), '*.0.js']
  return {
    name: 'wheelhouse-converters',
    load: {
      filter: { id: converter },
      // buildSync would wait forever if its worker thread failed.
      handler: async (id) =>
        (await build({ entryPoints: [id], bundle: true, format: 'esm', external, write: false })).outputFiles[0]?.text,
    },
  }
}
