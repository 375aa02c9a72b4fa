// Prepares a player: runs the author's script to its end, and finds the start and end points.
import * as commands from '../src/bridge/commands.ts'
import { type PlayerText, playerText } from '../src/i18n/player-text.ts'
import { currentCluster } from '../src/state/cluster-store.ts'
import { timeText } from '../src/state/time-text.ts'
import { type Range, useClip } from './clip.ts'
import { followClip, rewind, seekAndWait } from './clip-playback.ts'
import type { Options } from './options.ts'
import { tell } from './player.ts'
import { fileNameOf, messageOf, runScript, startTraffic } from './run-script.ts'
import { parseTime, type ScriptStep, scriptOf } from './script.ts'

const maxTimeMs = 3_600_000
const maxManifestLength = 1_000_000
const fetchTimeoutMs = 20_000
/** The length of a clip in which nobody does anything. */
const idleClipMs = 30_000

/** Starts the player's downloads while the cluster boots, and returns the function that opens it afterward. */
export function prepareClip(options: Options): (isRequested: () => boolean) => Promise<void> {
  // Loaded before playback begins, so that the first steps have their controls and captions.
  const parts = Promise.allSettled([
    import('./player-parts.tsx'),
    options.hasCaptions && import('./captions.tsx'),
    scriptOf(location.hash).actions.length > 0 && import('./try-it.tsx'),
  ])
  return (isRequested) => openClip(options, parts, isRequested)
}

/** Needs a paused cluster, and leaves it paused: at the start point, or as a poster at the end point. */
async function openClip(options: Options, parts: Promise<unknown>, isRequested: () => boolean): Promise<void> {
  const text = playerText(options.language)
  const { setup, played, actions } = scriptOf(location.hash)
  const problems: string[] = []
  // The manifest is applied first, so it belongs to the setup if there is one.
  const first = setup.length > 0 || options.traffic !== '' ? setup : played
  try {
    if (options.manifest !== '') first.unshift({ type: 'yaml', text: await fetchManifest(options.manifest, text) })
  } catch (error) {
    problems.push(`${text.notFetched(options.manifest)}: ${messageOf(error)}`)
  }
  problems.push(...(await runScript(setup, text)))
  if (options.traffic !== '') problems.push(...(await startTraffic(options.traffic, text)))
  const setupEndMs = currentCluster().headMs
  problems.push(...(await runScript(played, text, setup.filter(({ type }) => type === 'yaml').length)))
  if (options.view.includes('editor')) await openInEditor([...setup, ...played])

  const { inputs } = await commands.recording()
  const hasSetup = first === setup || (actions.length > 0 && inputs.length === 0)
  const range = rangeOf(options, hasSetup ? setupEndMs : inputs[0]?.atMs, text, problems)
  if (range) {
    // Everything up to the end point is history, so that the reader can scrub through it.
    if (range.toMs >= currentCluster().headMs) await seekAndWait(range.toMs + 1)
    // Loads the step lists, which set the pace at Auto speed.
    await commands.walkthrough()
    useClip.setState({ range, isBounded: options.isLooping || options.to !== '', isLooping: options.isLooping })
    if (!isRequested()) await seekAndWait(range.toMs)
  }
  if (actions.length > 0) useClip.setState({ actions, beforeActions: await commands.recording() })
  await parts
  followClip()
  useClip.setState({ problems, isPoster: !isRequested() })
  if (isRequested()) await rewind()
  for (const message of problems) tell({ event: 'error', detail: { message } })
}

/** Undefined if there is nothing to play back. Invalid times are added to `problems` and replaced by the defaults. */
function rangeOf(
  options: Options,
  firstInputMs: number | undefined,
  text: PlayerText,
  problems: string[],
): Range | undefined {
  const [from, to] = (['from', 'to'] as const).map((name) => {
    const ms = parseTime(options[name])
    if (ms !== undefined && ms <= maxTimeMs) return ms
    if (options[name] !== '') problems.push(text.badTime(name, options[name]))
    return undefined
  })
  if ((firstInputMs ?? from ?? to) === undefined && !options.isLooping) return undefined
  const { headMs, recordedFromMs } = currentCluster()
  // The picture of an instant includes the inputs of that instant.
  const fromMs = Math.max(recordedFromMs, from ?? (firstInputMs ?? headMs) - 1)
  if (to !== undefined && to > fromMs) return { fromMs, toMs: to }
  if (to !== undefined) problems.push(text.endsTooEarly(options.to, timeText(fromMs, 1)))
  return { fromMs, toMs: firstInputMs !== undefined && headMs > fromMs ? headMs : fromMs + idleClipMs }
}

async function fetchManifest(url: string, text: PlayerText): Promise<string> {
  const response = await fetch(url, { credentials: 'omit', signal: AbortSignal.timeout(fetchTimeoutMs) }).catch(() => {
    throw new Error(text.unreachable)
  })
  if (!response.ok) throw new Error(`HTTP ${response.status}`)
  const yaml = await response.text()
  if (yaml.length > maxManifestLength) throw new Error(text.tooLong)
  return yaml
}

/** Opens the script's manifests, and lets the editor receive the file of a shared run. */
async function openInEditor(steps: readonly ScriptStep[]): Promise<void> {
  const [{ manifestFiles }, { offerFile }] = await Promise.all([
    import('../src/features/manifest-editor/manifest-files.ts'),
    import('../src/app/offer-file.ts'),
  ])
  offerFile()
  const [first] = steps
    .filter(({ type }) => type === 'yaml')
    .map(({ text }, index) => manifestFiles.add(fileNameOf(index), text))
  if (first) manifestFiles.select(first)
}
