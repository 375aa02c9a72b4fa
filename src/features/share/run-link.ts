// Encodes everything needed to reproduce a run in the URL fragment after `#`, so that it is never sent to a server. The `#w1:`
// prefix identifies the encoding; other encodings will use another letter or number.

import { readLimited } from '#common/download/read-limited.ts'
import { unrecordedVersion } from '#common/recording/kubernetes-version.ts'
import { topologyOf } from '#common/recording/topologies.ts'
import type { RecordedChoice, Recording } from '#workers/contract/recording.ts'
import type { Topology } from '#workers/contract/topology.ts'
import { NotARecording, readRecording } from '../../bridge/read-recording.ts'
import { fromBase64Url, toBase64Url } from '../../state/route/base64-url.ts'
import type { PageView } from '../../state/storage/page-view.ts'
import { readPageView } from '../../state/storage/read-page-view.ts'

/** A run with its view state. */
export type SharedRun = {
  readonly recording: Recording
  readonly view: PageView
  /** The name that its author gave it, or ''. */
  readonly name: string
  /** Commands to type into the terminal once the run has opened, as for an example of the manual. */
  readonly script?: string
}

/** The link's data ends too early, or was changed. */
export class IncompleteLink extends NotARecording {}

export const longestLink = 32_768
const codec = 'w1'
/** A link holds 6 bits per character and deflate compresses by at most 1,032 to 1, so no link of ours unpacks to more. */
const longestText = longestLink * 800

/**
 * What goes after the page's address, including the `#`. To stay within `maxLength` it leaves out the checkpoints, and then
 * the choices that no input mentions. The result may still be too long.
 */
export async function packRun(shared: SharedRun, maxLength: number = longestLink - 1000): Promise<string> {
  let link = ''
  for (const recording of variantsOf(shared.recording, maxLength)) {
    link = await pack({ ...shared, recording })
    if (link.length <= maxLength) break
  }
  return link
}

function* variantsOf(recording: Recording, maxLength: number): Generator<Recording> {
  const { base, checkpoint, ...replayOnly } = recording
  if (checkpoint && checkpoint.state.length < maxLength) yield* [recording, { ...replayOnly, checkpoint }]
  if (base && base.state.length < maxLength) yield { ...replayOnly, base }
  yield replayOnly
  const { choices = [], inputs } = recording
  const words = new Set(JSON.stringify(inputs).match(/\b[a-z0-9]{5}/g))
  const isMentioned = ([, key, value]: RecordedChoice) => key.startsWith('name ') && words.has(value)
  const keys = new Set(choices.filter(isMentioned).map(([, key]) => key))
  yield { ...replayOnly, choices: choices.filter(([, key]) => keys.has(key)) }
}

async function pack({ recording, view, name, script }: SharedRun): Promise<string> {
  const { topology, ...run } = recording
  const { exercise, ...shown } = view
  const packed = {
    ...run,
    topology: shortened(topology),
    view: shown,
    exercise,
    script,
    ...(name === '' ? {} : { name }),
  }
  // Markdown and chat tools leave a last `_` or `-` out of a link. A space after the JSON gives another ending.
  for (let json = JSON.stringify(packed); ; json += ' ') {
    const payload = toBase64Url(await through(new CompressionStream('deflate-raw'), new TextEncoder().encode(json)))
    if (!/[-_]$/.test(payload)) return `#${codec}:${payload}`
  }
}

/** Rejects with NotARecording if the data is not a run or uses another encoding. */
export async function unpackRun(hash: string): Promise<SharedRun> {
  const [, way, payload = ''] = /^#(w\d+):(.*)$/.exec(hash) ?? []
  if (way !== codec || hash.length > 2 * longestLink) throw new NotARecording(way ?? 'link')
  const value = await unpackedValue(payload)
  if (typeof value !== 'object' || value === null) throw new NotARecording('link')
  const { topology, view, exercise, name, script, ...run } = value as Readonly<Record<string, unknown>>
  return {
    recording: readRecording({ ...run, topology: lengthened(topology) }),
    view: { ...readPageView(view), ...readPageView({ exercise }) },
    name: typeof name === 'string' ? name.slice(0, 120) : '',
    ...(typeof script === 'string' && { script }),
  }
}

/** The default topology is encoded as its worker count and version. A count alone means `unrecordedVersion`. */
function shortened(topology: Topology): Topology | readonly [workers: number, version: string] {
  const { kubernetesVersion = unrecordedVersion } = topology
  const workers = topology.machines.filter(({ role }) => role === 'worker').length
  return JSON.stringify(topologyOf(workers, 'single', kubernetesVersion, 'page')) === JSON.stringify(topology)
    ? [workers, kubernetesVersion]
    : topology
}

function lengthened(topology: unknown): unknown {
  const [workers, version]: readonly unknown[] = Array.isArray(topology) ? topology : [topology, unrecordedVersion]
  return typeof workers === 'number' && Number.isInteger(workers) && workers >= 0 && workers <= 5000
    ? topologyOf(workers, 'single', String(version), 'page')
    : topology
}

async function unpackedValue(payload: string): Promise<unknown> {
  for (const candidate of withLostEndings(payload))
    try {
      const bytes = await through(new DecompressionStream('deflate-raw'), fromBase64Url(candidate))
      return JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(bytes))
    } catch (error) {
      if (error instanceof NotARecording) throw error
    }
  throw new IncompleteLink('the link is incomplete')
}

/**
 * Links of 1.2 and earlier can end in `_` or `-`, and lose that on their way. Only a full group of four base64 characters ends so.
 */
function withLostEndings(payload: string): string[] {
  if (payload.length % 4 === 0) return [payload]
  return [payload, ...withLostEndings(`${payload}_`), ...withLostEndings(`${payload}-`)]
}

/** Pipes bytes through a stream, limiting the output to the largest size that we would produce. */
async function through(
  stream: CompressionStream | DecompressionStream,
  bytes: Uint8Array<ArrayBuffer>,
): Promise<Uint8Array> {
  const whole = await readLimited(new Blob([bytes]).stream().pipeThrough(stream), longestText)
  if (!whole) throw new NotARecording('size')
  return whole
}
