// Runs a fence as the widget does, so that a picture has the names and times of the live figure.
import { setImmediate } from 'node:timers/promises'
import { blocksHash, type ParsedFence } from '../../common/figure/fence.ts'
import { parseTime } from '../../common/figure/script-syntax.ts'
import { addExcerpts } from '../../embed/playback/add-excerpts.ts'
import { controlOf } from '../../embed/playback/controls.ts'
import { misspelledFocus } from '../../embed/playback/misspelled-focus.ts'
import { awaitConclusion, runScript, type ScriptCluster, startTraffic } from '../../embed/playback/run-script.ts'
import { scriptOf } from '../../embed/playback/script.ts'
import { shownScript } from '../../embed/playback/shown-script.ts'
import { listingMs } from '../../embed/still/listing-time.ts'
import { focusOf } from '../../embed/still/scene-input.ts'
import { defaultRecording } from '../../src/app/runs/default-recording.ts'
import type { PlayerText } from '../../src/i18n/core/player.ts'
import { foldFrame } from '../../src/state/cluster/follow-cluster.ts'
import { createMirror, type Mirror } from '../../src/state/cluster/mirror.ts'
import type { Cue, Excerpt } from '../../src/state/time/cues.ts'
import type { Recording } from '../../workers/contract/recording.ts'
import type { TerminalOutput } from '../../workers/contract/terminal.ts'
import { Playground } from '../../workers/playground/playground.ts'
import { settle } from '../settle.ts'
import { withTimeLimit } from './time-limit.ts'

export type PlayedFigure = {
  /** Paused at the moment of the figure's still. */
  readonly playground: Playground
  readonly mirror: Mirror
  /** The end of the setup, if anything is played. */
  readonly sinceMs: number | undefined
  /** The played steps, with their output. */
  readonly cues: readonly Cue[]
  /** What the setup's manifests set. */
  readonly setup: readonly Excerpt[]
  readonly problems: readonly string[]
}

/** `manifest` is the text of the attribute's file, or ''. */
export async function playFigure(
  fence: ParsedFence,
  manifest: string,
  text: PlayerText,
  cpuLimitMs: number = Number.POSITIVE_INFINITY,
): Promise<PlayedFigure> {
  const { src, traffic, to } = fence.attributes
  const recording = src
    ? (await (await import('../../src/features/share/run-link.ts')).unpackRun(src)).recording
    : defaultRecording(new URLSearchParams({ seed: '1', ...fence.attributes }).toString())
  const { playground, cluster: unlimited, mirror } = await startCluster(recording)
  const hash = blocksHash(fence.blocks)
  const script = await scriptOf(`#${hash}`, (lines) => playground.needsMoreLines(lines), traffic)
  const { setup, played, controls } = script
  const cluster = withTimeLimit(unlimited, cpuLimitMs, (step) => {
    const line = [...setup, ...played].find((one) => one.text === step)?.line ?? 0
    return `${text.line(line)}: Still running after ${cpuLimitMs / 1000} s of CPU time. Look for an endless loop, or raise --cpu-limit.`
  })
  const problems = controls.filter((block) => !controlOf(block)).map(({ label }) => text.badControl(label))
  if (manifest) (setup.length > 0 || traffic ? setup : played).unshift({ type: 'yaml', text: manifest })
  await addExcerpts(script, (yaml) => playground.parseYaml(yaml))
  problems.push(...(await runScript(cluster, setup, text)).problems)
  if (traffic) problems.push(...(await startTraffic(cluster, traffic, text)))
  const sinceMs = played.length > 0 ? cluster.headMs() : undefined
  const firstFile = setup.filter(({ type }) => type === 'yaml').length
  const isOn = (name: string): boolean => /^(yes|true)$/.test(fence.attributes[name] ?? '')
  const { cues, problems: failures } = await runScript(cluster, played, text, firstFile, isOn('console'))
  problems.push(...failures)
  if (played.length > 0 && fence.attributes['view']?.startsWith('sequence'))
    await awaitConclusion(unlimited, (name) => playground.view(name))
  // A sequence and a path have no focus.
  if (!/^(sequence|path)/.test(fence.attributes['view'] ?? ''))
    problems.push(...misspelledFocus(focusOf(fence.attributes), script, mirror(), []).map(text.noFocus))
  const endMs = parseTime(to ?? '') ?? listingMs(fence.attributes, cues) ?? cluster.headMs()
  if (endMs >= cluster.headMs()) await cluster.seek(endMs + 1)
  await cluster.seek(endMs)
  return {
    playground,
    mirror: mirror(),
    sinceMs,
    ...shownScript(cues, setup, isOn('reveal') ? undefined : await playground.secrets()),
    problems,
  }
}

async function startCluster(
  recording: Recording,
): Promise<{ playground: Playground; cluster: ScriptCluster; mirror: () => Mirror }> {
  let mirror = createMirror()
  const listeners = new Set<(output: TerminalOutput) => void>()
  let headMs = 0
  const playground = new Playground({
    settle,
    nowMs: () => 0,
    pause: () => setImmediate(),
    fail: (error) => {
      throw error
    },
  })
  await playground.start(recording, (frame) => {
    headMs = frame.headMs
    if (frame.number === 1) mirror = createMirror()
    foldFrame(mirror, frame)
    for (const output of frame.terminal) for (const listener of listeners) listener(output)
  })
  const cluster: ScriptCluster = {
    headMs: () => headMs,
    seek: async (atMs) => {
      await playground.seek(atMs)
      // As between a worker and its page, the results of commands arrive before the script goes on.
      await settle()
    },
    pods: () => [...mirror.objects.values()].flatMap(({ pod }) => pod ?? []),
    onOutput: (listener) => {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
    apply: (yaml, file) => playground.apply(yaml, file, false),
    exec: (line) => playground.exec(line, undefined, true),
    interrupt: () => playground.interrupt(),
    closeTerminal: () => playground.closeTerminal(0),
    chaos: (fault) => playground.chaos(fault),
  }
  return { playground, cluster, mirror: () => mirror }
}
