// The flags of `run` and `check` that set up and pace the cluster, and how `run` reads its manifests.

import { readdirSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { decodeBytesLossy } from '../../common/lesson/decode-bytes.ts'
import { readManifests as readDocuments } from '../../workers/clients/kubectl/resource/manifest-reader.ts'
import type { Downloader } from '../../workers/contract/download.ts'
import type { Cluster, ClusterOptions, TraceEntry } from '../../workers/sdk/api.ts'
import { endMs } from '../../workers/sdk/arguments.ts'
import { DownloadFailed } from '../../workers/sdk/downloader.ts'
import { runawayMessage } from '../../workers/sdk/runaway-warnings.ts'
import { isImageDescription } from '../../workers/well-known/is-image-description.ts'
import { allowDownloads } from '../allow-download.ts'
import type { Io } from '../command.ts'
import { asUsage, type FlagDefaults, type Flags, OperandError, UsageError } from '../flags.ts'
import { readLimited } from '../read-limited.ts'
import { clusterFlags, clusterOptions } from './cluster-flags.ts'

type Manifest = {
  /** Safe as the value of kubectl's -f, between single quotes. */
  readonly name: string
  /** Undefined for a URL. */
  readonly content?: Uint8Array
}

type ManifestRun = {
  readonly untilMs: number
  readonly speed: number
  readonly format: 'wide' | 'json' | 'trace'
  readonly options: ClusterOptions
}

const paceMs = 50

export const manifestRunFlags: FlagDefaults = {
  ...clusterFlags,
  until: '120s',
  speed: 'max',
  o: 'wide',
  R: false,
  recursive: false,
  'allow-download': '',
}

export function readManifestRun(command: string, flags: Flags, io: Io): ManifestRun {
  if (flags.operands.length === 0) throw new UsageError(`${command} needs at least one file`)
  const untilMs = asUsage(() => endMs('--until', flags.text('until')))
  const speed = flags.text('speed') === 'max' ? Number.POSITIVE_INFINITY : flags.number('speed')
  if (!(speed > 0)) flags.reject('speed', 'a positive number or max')
  const format = flags.choice('o', ['wide', 'json', 'trace'])
  const downloader = allowDownloads(flags.list('allow-download'))
  const options = { ...clusterOptions(flags), download: downloadWith(downloader) }

  const onTrace = ({ atMs, source, text }: TraceEntry): void =>
    io.stdout(`${(atMs / 1000).toFixed(3).padStart(9)} ${source}: ${text}\n`)
  const onNoEffect: ClusterOptions['onNoEffect'] = ({ subject, feature, gap }) => {
    const outcome =
      gap?.type === 'replaced'
        ? 'a stand-in replaces its program: '
        : gap?.type === 'passed'
          ? 'a probe or hook counts as passed: '
          : ''
    io.stderr(`Warning: ${subject}: ${outcome}${gap?.message ?? `${feature} has no effect in this simulation`}\n`)
  }
  const onRunaway: ClusterOptions['onRunaway'] = (runaway) => io.stderr(`Warning: ${runawayMessage(runaway)}\n`)
  return {
    untilMs,
    speed,
    format,
    options: { ...options, onNoEffect, onRunaway, ...(format === 'trace' && { onTrace }) },
  }
}

export async function readOperands(flags: Flags, io: Io): Promise<Manifest[]> {
  const isRecursive = flags.has('R') || flags.has('recursive')
  const read = await Promise.all(flags.operands.map((path) => readManifests(path, isRecursive, io)))
  return read.flat().sort(descriptionsFirst)
}

function downloadWith(downloader: Downloader): (url: string) => Promise<Uint8Array | undefined> {
  return async (url) => {
    const result = await downloader.fetch(url)
    if (result && 'failure' in result) throw new DownloadFailed(result.failure)
    return result?.bytes
  }
}

async function readManifests(path: string, isRecursive: boolean, io: Io): Promise<Manifest[]> {
  if (/^https?:\/\//.test(path)) return [{ name: path.replace(/[,']/g, (char) => (char === ',' ? '%2C' : '%27')) }]
  if (path === '-') return [{ name: 'STDIN', content: await buffer(process.stdin) }]
  try {
    const files = statSync(path).isDirectory() ? manifestsIn(path, isRecursive, io) : [path]
    // kubectl splits the value of -f at commas and expands patterns.
    return files.map((file) => ({
      name: basename(file).replace(/[,'"*?[\]\\]/g, '_'),
      content: readLimited(file),
    }))
  } catch (error) {
    const { code, message, path: failed = path } = error as NodeJS.ErrnoException
    throw new OperandError(`cannot read ${failed}: ${code === 'ENOENT' ? 'no such file or directory' : message}`)
  }
}

/** A file of image descriptions takes effect before the pods of the others start. */
function descriptionsFirst(a: Manifest, b: Manifest): number {
  return Number(hasOnlyDescriptions(b)) - Number(hasOnlyDescriptions(a))
}

function hasOnlyDescriptions({ content = new Uint8Array() }: Manifest): boolean {
  const text = decodeBytesLossy(content)
  return (
    text.includes('ImageDescription') && readDocuments(text).documents.every(({ value }) => isImageDescription(value))
  )
}

function manifestsIn(directory: string, isRecursive: boolean, io: Io): string[] {
  const files = filesIn(directory, isRecursive)
  const kustomization = files.find((file) => /^kustomization\.ya?ml$/.test(basename(file)))
  if (kustomization)
    throw new Error(
      `it has a kustomization. Build it with "kubectl kustomize ${dirname(kustomization)}", and pipe that in with - as the file`,
    )
  const chart = files.find((file) => basename(file) === 'Chart.yaml')
  if (chart)
    throw new Error(
      `it has a Helm chart. Render it with "helm template ${dirname(chart)}", and pipe that in with - as the file`,
    )
  if (files.length === 0)
    throw new Error(`it has no .yaml, .yml or .json file${isRecursive ? '' : '. Add -R to read subdirectories'}`)
  if (!isRecursive && subdirectoriesOf(directory).length > 0)
    io.stderr(`Warning: the subdirectories of ${directory} are skipped. Add -R to read them.\n`)
  return files
}

/** In kubectl's order: files and directories together, by name. */
function filesIn(directory: string, isRecursive: boolean): string[] {
  const subdirectories = isRecursive ? subdirectoriesOf(directory) : []
  return readdirSync(directory)
    .sort()
    .flatMap((name) => {
      if (subdirectories.includes(name)) return filesIn(join(directory, name), true)
      return /\.(ya?ml|json)$/.test(name) ? [join(directory, name)] : []
    })
}

/** Unlike kubectl, without hidden ones such as `.github`. */
function subdirectoriesOf(directory: string): string[] {
  return readdirSync(directory, { withFileTypes: true }).flatMap((entry) =>
    entry.isDirectory() && !entry.name.startsWith('.') ? [entry.name] : [],
  )
}

export async function runUntil(cluster: Cluster, untilMs: number, speed: number): Promise<void> {
  while (untilMs - cluster.nowMs > paceMs * speed) await Promise.all([cluster.advance(paceMs * speed), sleep(paceMs)])
  await cluster.advance(Math.max(0, untilMs - cluster.nowMs))
}
