// Prepares a player: shows the start point as soon as it is known, runs the author's script to its end, and finds the end point.

import type { Mistake } from '../../common/figure/fence.ts'
import type { Options } from '../../common/figure/options.ts'
import { maxManifestLength, parseTime } from '../../common/figure/script-syntax.ts'
import * as commands from '../../src/bridge/commands.ts'
import type { Connected } from '../../src/bridge/connection.ts'
import { keptTerminalOutput } from '../../src/bridge/terminal-output.ts'
import { followPicture } from '../../src/features/terminal/terminal-store.ts'
import { type PlayerText, playerText } from '../../src/i18n/core/player.ts'
import { textOf } from '../../src/i18n/text.ts'
import { currentCluster } from '../../src/state/cluster/cluster-store.ts'
import { cuesOf } from '../../src/state/time/cues.ts'
import { timeText } from '../../src/state/time/time-text.ts'
import { setPlayedFrom } from '../../src/state/views/played-from.ts'
import { actionsIn, ownInputs } from '../../src/state/welcome.ts'
import { address } from '../frame/address.ts'
import { emit } from '../frame/player.ts'
import { addExcerpts } from './add-excerpts.ts'
import { beginPreparing, defineClip, finishPreparing, offerActions, offerControls, type Range } from './clip.ts'
import { followClip, rewind, seekAndWait } from './clip-playback.ts'
import { collectEdits } from './collect-edits.ts'
import { controlOf } from './controls.ts'
import { setCues } from './cue-store.ts'
import { figureCluster } from './figure-cluster.ts'
import { frameFigure } from './frame-figure.ts'
import { heldFrames, releaseFrames } from './frames.ts'
import { holdPicture } from './hold-picture.ts'
import { misspelledViews } from './misspelled-views.ts'
import { paceScript } from './pace-script.ts'
import { followReader } from './reader-actions.ts'
import { awaitConclusion, fileNameOf, messageOf, runScript, startTraffic } from './run-script.ts'
import { type Script, type ScriptStep, scriptOf } from './script.ts'
import { shownScript } from './shown-script.ts'
import { workerTimes } from './worker-progress.ts'

const maxTimeMs = 3_600_000
const fetchTimeoutMs = 20_000
/** The length of a clip in which nobody does anything. */
const idleClipMs = 30_000

type Stage = {
  readonly connected: Connected
  /** False while the widget waits for a click. */
  readonly isRequested: () => boolean
  /** Replaces the poster with the widget. */
  readonly show: () => void
}

/** Starts the player's downloads while the cluster boots, and returns the function that opens it afterward. */
export function prepareClip(options: Options): (stage: Stage) => Promise<void> {
  followPicture(true)
  // Loaded before playback begins, so that the first steps have their controls and captions.
  const parts = Promise.allSettled([
    import('../frame/player-parts.tsx'),
    options.hasConsole && import('../frame/widget-console.tsx'),
    options.hasCaptions && import('../frame/captions.tsx'),
    new URLSearchParams(address.hash.slice(1)).has('try') && import('../frame/try-it.tsx'),
  ])
  return (stage) => openClip(options, parts, stage)
}

/** Needs a paused cluster, and leaves it paused: at the start point, or as a poster at the end point. */
async function openClip(
  options: Options,
  parts: Promise<unknown>,
  { connected, isRequested, show }: Stage,
): Promise<void> {
  const text = textOf(playerText)
  const script = await scriptOf(address.hash, (lines) => connected.api().needsMoreLines(lines), options.traffic)
  const { setup, played, actions, controls } = structuredClone(script)
  const problems = mistakesOf(address.hash, text)
  problems.push(...controls.filter((block) => !controlOf(block)).map(({ label }) => text.badControl(label)))
  // The manifest is applied first, so it belongs to the setup if there is one.
  const first = setup.length > 0 || options.traffic !== '' ? setup : played
  try {
    if (options.manifest !== '') first.unshift({ type: 'yaml', text: await fetchManifest(options.manifest, text) })
  } catch (error) {
    problems.push(`${text.notFetched(options.manifest)}: ${messageOf(error)}`)
  }
  if (options.hasConsole && !options.view.includes('editor'))
    await addExcerpts({ setup, played, actions, controls }, (yaml) => connected.api().parseYaml(yaml))
  offerControls(controls.flatMap((block) => controlOf(block) ?? []))
  const sharedCues = first === setup ? [] : cuesOf(ownInputs(commands.snapshot()), keptTerminalOutput())
  const prepared = await runScript(figureCluster, setup, text)
  problems.push(...prepared.problems)
  if (options.traffic !== '') problems.push(...(await startTraffic(figureCluster, options.traffic, text)))
  const setupEndMs = workerTimes().headMs
  if (played.length > 0) setPlayedFrom(setupEndMs)
  const finishFrame = options.isFramed && frameFigure(options, script)
  if (options.view.includes('editor')) await openInEditor([...setup, ...played])
  const isAtStart = options.from === '' && (first === setup || !address.hash.startsWith('#w'))
  const resumeViews = isAtStart && played.length > 0 && isRequested() && (await holdPicture(connected, options.view))
  if (resumeViews) {
    beginPreparing(actions)
    show()
  }
  const withEdits = options.view.includes('diagram') ? undefined : collectEdits()
  const firstFile = setup.filter(({ type }) => type === 'yaml').length
  const result = await runScript(
    figureCluster,
    played,
    text,
    firstFile,
    options.hasConsole && !options.view.includes('terminal'),
  )
  if (played.length > 0 && options.view[0] === 'sequence') await awaitConclusion(figureCluster, commands.queryView)
  const scriptEndMs = workerTimes().headMs
  problems.push(...result.problems)
  problems.push(...(await misspelledViews(connected, options.view, script)).map(text.noSubject))
  problems.push(...(await unknownFocus(options, script)).map(text.noFocus))

  const { inputs } = await commands.recording()
  // The first screen's shop is not the author's work, so it counts as a setup.
  const [own] = actionsIn(ownInputs({ inputs }))
  const hasSetup = first === setup || (!own && actions.length + controls.length + actionsIn(inputs).length > 0)
  const range = rangeOf(options, hasSetup ? (result.cues[0]?.atMs ?? setupEndMs) : own?.atMs, text, problems)
  if (range) {
    // Everything up to the end point is history, so that the reader can scrub through it.
    if (range.toMs >= workerTimes().headMs) await seekAndWait(range.toMs + 1)
    // Loads the step lists, which set the pace at Auto speed.
    await commands.story()
    defineClip(range, { isBounded: options.isLooping || options.to !== '', isLooping: options.isLooping })
    if (!isRequested()) await seekAndWait(range.toMs)
  }
  if (actions.length > 0) offerActions(actions, await commands.recording())
  const secrets = options.revealsSecrets ? undefined : await commands.filesApi().secrets()
  await parts
  if (isRequested()) await rewind()
  if (resumeViews) resumeViews()
  releaseFrames()
  if (finishFrame) finishFrame()
  followClip()
  followReader()
  const shown = shownScript([...sharedCues, ...(withEdits?.(result.cues) ?? result.cues)], setup, secrets)
  setCues(shown.cues, shown.setup)
  paceScript(scriptEndMs, options)
  finishPreparing(problems, !isRequested())
  for (const message of problems) {
    const line = prepared.lines.get(message) ?? result.lines.get(message)
    emit({ event: 'error', detail: { message, ...(line && { line }) } })
  }
  for (const message of result.refusals) emit({ event: 'error', detail: { message, refused: true } })
}

/** Empty if the reader may be meant to create the subject, or if a shared run may have deleted it. */
async function unknownFocus({ focus, view, hasActions }: Options, script: Script): Promise<string[]> {
  if (
    focus.length === 0 ||
    hasActions ||
    view.includes('terminal') ||
    view.includes('editor') ||
    address.hash.startsWith('#w')
  )
    return []
  const { misspelledFocus } = await import('./misspelled-focus.ts')
  return misspelledFocus(
    focus,
    script,
    currentCluster(),
    heldFrames().flatMap(({ objects }) => objects),
  )
}

/** The mistakes that the page found in a fence. Each is `line=N&mistake=KIND`, with its text and what was expected on further lines. */
function mistakesOf(hash: string, text: PlayerText): string[] {
  return [...new URLSearchParams(hash.slice(1))].flatMap(([key, value], index, entries) => {
    const [kind = '', written = '', expected = ''] = value.split('\n')
    if (key !== 'mistake' || !Object.hasOwn(text.mistakes, kind)) return []
    return `${text.line(Number(entries[index - 1]?.[1]))}: ${text.mistakes[kind as Mistake['kind']](written, expected)}`
  })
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
  const { headMs, recordedFromMs } = workerTimes()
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

/** Opens the script's manifests. */
async function openInEditor(steps: readonly ScriptStep[]): Promise<void> {
  const { buffers } = await import('../../src/state/files/buffers.ts')
  const [first] = steps
    .filter(({ type }) => type === 'yaml')
    .map(({ text }, index) => buffers.open({ name: fileNameOf(index), text, phase: 'following' }))
  if (first) buffers.select(first)
}
