// What the service worker downloads in the background on a first visit. Reads the list in the build's service-worker.js.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import type { Measure } from './measure.ts'

type Download = { readonly files: number; readonly raw: number; readonly gzipped: number }
type FileList = { readonly files: readonly string[]; readonly optional?: Readonly<Record<string, number>> }

/** `baseline` is a built checkout of another version, or ''. */
export async function* measureDownload(
  only: string | undefined,
  { baseline }: { readonly baseline: string },
): AsyncGenerator<Measure> {
  if (only !== undefined && only !== 'download') return
  const { files, optional = {} } = listOf('dist')
  const own = sizeOf('dist', files)
  yield* describe('download', own)
  yield* describe('download, on request', sizeOf('dist', Object.keys(optional)))
  if (baseline === '') return
  const site = join(baseline, 'dist')
  const base = sizeOf(site, listOf(site).files)
  yield* describe('download, baseline', base)
  yield { name: 'download, ratio: raw', value: own.raw / base.raw, unit: '×', goal: null }
  yield { name: 'download, ratio: gzipped', value: own.gzipped / base.gzipped, unit: '×', goal: null }
}

function listOf(site: string): FileList {
  const [header = ''] = readFileSync(join(site, 'service-worker.js'), 'utf8').split('\n')
  return JSON.parse(header.slice(header.indexOf('{')))
}

function sizeOf(site: string, paths: readonly string[]): Download {
  const contents = paths.map((path) => readFileSync(join(site, path, path.endsWith('/') ? 'index.html' : '')))
  const sum = (buffers: readonly Buffer[]): number => buffers.reduce((total, { length }) => total + length, 0)
  return { files: paths.length, raw: sum(contents), gzipped: sum(contents.map((content) => gzipSync(content))) }
}

function* describe(name: string, { files, raw, gzipped }: Download): Generator<Measure> {
  yield { name: `${name}: files`, value: files, unit: '', goal: null }
  yield { name: `${name}: raw`, value: raw / 1e6, unit: 'MB', goal: null }
  yield { name: `${name}: gzipped`, value: gzipped / 1e6, unit: 'MB', goal: null }
}
