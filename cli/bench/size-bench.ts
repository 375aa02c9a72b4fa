// How much JavaScript a host page loads before a figure runs, gzipped. Reads the build's manifest: run `npm run build` before.
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { gzipSync } from 'node:zlib'
import type { Measure } from './measure.ts'

type Chunk = { readonly file: string; readonly imports?: readonly string[]; readonly isEntry?: boolean }

/** npm runs scripts in the project root, regardless of where the bundled benchmark is. */
const dist = pathToFileURL(`${resolve('dist')}/`)

export async function* measureSizes(only: string | undefined): AsyncGenerator<Measure> {
  if (only !== undefined && !'size'.includes(only)) return
  const manifest: Record<string, Chunk> = JSON.parse(readFileSync(new URL('.vite/manifest.json', dist), 'utf8'))
  const loadedWith = (...keys: readonly string[]): readonly string[] => {
    const files = new Set<string>()
    const load = (key: string): void => {
      const chunk = manifest[key]
      if (!chunk) throw new Error(`the build's manifest does not know ${key}`)
      if (files.has(chunk.file)) return
      files.add(chunk.file)
      for (const imported of chunk.imports ?? []) load(imported)
    }
    for (const key of keys) load(key)
    return [...files]
  }
  yield { name: 'size: widget, before it runs', value: kib(loadedWith('embed/index.html')), unit: 'KiB gz', goal: 10 }
  yield { name: 'size: the element', value: kib(['embed/wheelhouse-cluster.js']), unit: 'KiB gz', goal: 2 }
  yield { name: 'size: the host script', value: kib(['embed/wheelhouse-cluster.host.js']), unit: 'KiB gz', goal: 5 }
}

function kib(files: readonly string[]): number {
  return files.reduce((sum, file) => sum + gzipSync(readFileSync(new URL(file, dist)), { level: 9 }).length, 0) / 1024
}
