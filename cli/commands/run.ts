import { readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Downloader } from '../../workers/contract/download.ts'
import type { Cluster, ClusterOptions, TraceEntry } from '../../workers/sdk/api.ts'
import { durationMs } from '../../workers/sdk/arguments.ts'
import { DownloadFailed } from '../../workers/sdk/downloader.ts'
import { allowDownloads, allowDownloadUsage } from '../allow-download.ts'
import type { Command } from '../command.ts'
import { asUsage, UsageError } from '../flags.ts'
import { createCluster } from '../node-sdk.ts'
import { clusterFlags, clusterOptions, clusterUsage } from './cluster-flags.ts'

type Manifest = { readonly name: string /** Undefined for a URL. */; readonly content?: Uint8Array }

const paceMs = 50

export const runManifestsCommand: Command = {
  usage: `Apply manifests to a new cluster, run it, and print the result. Exits with 1 if a manifest is rejected.

Usage: wheelhouse run FILE... [flags]

FILE is a YAML or JSON file, a directory of them, an https:// URL, or - for standard input.

Flags:
  --until DURATION      Virtual time to stop at, counted from power-on (default 120s)
  --speed N|max         Virtual seconds per second once the files are applied (default max)
  -o FORMAT             wide: kubectl get all -A -o wide (default); json: every object; trace: every event
${clusterUsage}
${allowDownloadUsage}`,
  flags: { ...clusterFlags, until: '120s', speed: 'max', o: 'wide', 'allow-download': '' },
  takesOperands: true,
  async run(flags, io) {
    if (flags.operands.length === 0) throw new UsageError('run needs at least one file')
    const untilMs = asUsage(() => durationMs('--until', flags.text('until')))
    const speed = flags.text('speed') === 'max' ? Number.POSITIVE_INFINITY : flags.number('speed')
    if (!(speed > 0)) flags.reject('speed', 'a positive number or max')
    const format = flags.choice('o', ['wide', 'json', 'trace'])
    const downloader = allowDownloads(flags.list('allow-download'))
    const options = { ...clusterOptions(flags), download: downloadWith(downloader) }
    const manifests = (await Promise.all(flags.operands.map(readManifests))).flat().sort(descriptionsFirst)

    const onTrace = ({ atMs, source, text }: TraceEntry): void =>
      io.stdout(`${(atMs / 1000).toFixed(3).padStart(9)} ${source}: ${text}\n`)
    const onNoEffect: ClusterOptions['onNoEffect'] = ({ subject, feature }) =>
      io.stderr(`Warning: ${subject}: ${feature} has no effect in this simulation\n`)
    const cluster = await createCluster({ ...options, onNoEffect, ...(format === 'trace' && { onTrace }) })
    let exitCode = 0
    const exec = async (line: string, print: (text: string) => void): Promise<void> => {
      const result = await cluster.exec(line)
      print(result.stdout)
      io.stderr(result.stderr)
      if (result.exitCode !== 0) exitCode = 1
    }
    for (const { name, content } of manifests) {
      if (content)
        await cluster.writeFile(name, content).catch((error: Error) => {
          throw error.message.startsWith(name) ? error : new Error(`${name}: ${error.message}`)
        })
      await exec(`kubectl apply -f '${name}'`, io.stderr)
    }
    await runUntil(cluster, untilMs, speed)
    if (format === 'wide') await exec('kubectl get all -A -o wide', io.stdout)
    if (format === 'json')
      io.stdout(`${JSON.stringify({ apiVersion: 'v1', kind: 'List', items: await cluster.objects() }, null, 2)}\n`)
    await cluster.close()
    return exitCode
  },
}

function downloadWith(downloader: Downloader): (url: string) => Promise<Uint8Array | undefined> {
  return async (url) => {
    const result = await downloader.fetch(url)
    if (result && 'failure' in result) throw new DownloadFailed(result.failure)
    return result?.bytes
  }
}

async function readManifests(path: string): Promise<Manifest[]> {
  if (/^https?:\/\//.test(path)) return [{ name: path.replace(/[,']/g, (char) => (char === ',' ? '%2C' : '%27')) }]
  if (path === '-') return [{ name: 'STDIN', content: await buffer(process.stdin) }]
  try {
    const files = statSync(path).isDirectory() ? manifestsIn(path) : [path]
    // kubectl splits the value of -f at commas and expands patterns.
    return files.map((file) => ({ name: basename(file).replace(/[,'"*?[\]\\]/g, '_'), content: readFileSync(file) }))
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    throw new UsageError(`cannot read ${path}: ${code === 'ENOENT' ? 'no such file or directory' : message}`)
  }
}

/** A file of image descriptions takes effect before the pods of the others start. */
function descriptionsFirst(a: Manifest, b: Manifest): number {
  const hasOnlyDescriptions = ({ content }: Manifest): boolean =>
    new TextDecoder()
      .decode(content)
      .match(/^kind:.*/gm)
      ?.every((line) => line.includes('ImageDescription')) === true
  return Number(hasOnlyDescriptions(b)) - Number(hasOnlyDescriptions(a))
}

function manifestsIn(directory: string): string[] {
  const names = readdirSync(directory).filter((name) => /\.(ya?ml|json)$/.test(name))
  if (names.length === 0) throw new Error('it has no .yaml, .yml or .json file')
  return names.sort().map((name) => join(directory, name))
}

async function runUntil(cluster: Cluster, untilMs: number, speed: number): Promise<void> {
  while (untilMs - cluster.nowMs > paceMs * speed) await Promise.all([cluster.advance(paceMs * speed), sleep(paceMs)])
  await cluster.advance(Math.max(0, untilMs - cluster.nowMs))
}
