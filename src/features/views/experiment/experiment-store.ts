// Runs the trials of an experiment, and keeps their results while one of them is watched.
import { create } from 'zustand'
import { planExperiment, snapshot } from '#src/bridge/commands.ts'
import { openAsBranch, replaceBranch, returnTo } from '#src/bridge/fork.ts'
import { WorkerStoppedError } from '#src/bridge/guarded-link.ts'
import { runTrials, type TrialJob } from '#src/bridge/run-trials.ts'
import { setField } from '#src/state/input/editor.ts'
import { useSession } from '#src/state/storage/session.ts'
import { noticeTrial, useBranches } from '#src/state/time/branches.ts'
import { chartsViewOf } from '#src/state/views/chart-choices.ts'
import type { Episode, ExperimentPlan, ExperimentQuery, TrialResult, Variable } from '#workers/contract/experiment.ts'
import { playClip } from '../rehearsal/play-clip.ts'
import { missingSeeds, type Row } from './trial-rows.ts'

type Experiment = {
  /** Null if the field bears on no workload. */
  readonly plan?: ExperimentPlan | null | undefined
  readonly episode?: Episode | undefined
  readonly variable?: Variable | undefined
  /** The user's own value comes first. */
  readonly rows: readonly Row[]
  readonly isRunning: boolean
  readonly error?: string | undefined
  readonly watched?: { readonly branch: string; readonly ownBranch: string; readonly inputCount: number } | undefined
}

const empty: Experiment = { rows: [], isRunning: false }
export const useExperiment = create<Experiment>(() => empty)
let running = new AbortController()

useSession.subscribe(({ id }, before) => id !== before.id && useExperiment.setState(empty, true))

export function isWatching(): boolean {
  return useExperiment.getState().watched?.branch === useBranches.getState().current
}

/** While a trial is watched, its experiment is shown again. */
export async function beginExperiment(query: ExperimentQuery): Promise<void> {
  if (isWatching()) return runMissing()
  const { signal } = restart()
  useExperiment.setState(empty, true)
  const plan = await planExperiment(query).catch((error: Error) => useExperiment.setState({ error: error.message }))
  if (signal.aborted) return
  const episode = plan?.episodes.at(-1)
  const suggested =
    'workload' in query && plan?.variables.find(({ topics }) => episode && topics.includes(episode.topic))
  useExperiment.setState({ plan: plan ?? null })
  await choose(episode, suggested || plan?.variables[0])
}

export function choose(episode: Episode | undefined, variable: Variable | undefined): Promise<void> {
  const values = episode && variable ? [variable.value, ...variable.candidates] : []
  useExperiment.setState({ episode, variable, rows: values.map((value) => ({ value, trials: [] })) })
  return runMissing()
}

export function addValue(value: unknown): Promise<void> {
  useExperiment.setState(({ rows }) => ({ rows: [...rows, { value, trials: [] }] }))
  return runMissing()
}

/** Keeps the results that have arrived. */
export function cancelExperiment(): void {
  running.abort()
  useExperiment.setState({ isRunning: false })
}

function restart(): AbortController {
  running.abort()
  running = new AbortController()
  return running
}

/** Every curve comes before the other seeds, and the user's own comes last, because it has been seen. */
export async function runMissing(): Promise<void> {
  const { signal } = restart()
  const { plan, episode, variable } = useExperiment.getState()
  if (!plan || !episode || !variable) return
  const { subject, target, recording, endsMs } = plan
  const started = new Set<string>()
  const next = (): TrialJob | undefined => {
    const { rows } = useExperiment.getState()
    const [job] = rows
      .flatMap((row, index) => missingSeeds(row).map((seedOffset) => ({ index, seedOffset, value: row.value })))
      .filter(({ index, seedOffset }) => !started.has(`${index} ${seedOffset}`))
      .sort((a, b) => a.seedOffset - b.seedOffset || Number(a.index === 0) - Number(b.index === 0))
    if (!job) return undefined
    const { index, seedOffset, value } = job
    started.add(`${index} ${seedOffset}`)
    return async (api) => {
      const result = await api.runTrial({ subject, target, recording, endsMs, episode, variable, value, seedOffset })
      if (signal.aborted) return
      useExperiment.setState(({ rows: now }) => ({
        rows: now.with(index, {
          value,
          trials: Object.assign([...(now[index]?.trials ?? [])], { [seedOffset]: result }),
        }),
      }))
    }
  }
  useExperiment.setState({ isRunning: true, error: undefined })
  await runTrials(next, signal).catch((error: Error) => useExperiment.setState({ error: error.message }))
  if (!signal.aborted) useExperiment.setState({ isRunning: false })
}

/** The user's run is kept as a branch. One watched trial replaces another, unless the user has worked on it. */
export async function watchTrial(
  { chart, recording, atMs }: NonNullable<TrialResult['shown']>,
  change: string,
): Promise<void> {
  const { watched } = useExperiment.getState()
  const ownBranch = (isWatching() && watched?.ownBranch) || useBranches.getState().current
  const isUntouched = (): boolean => snapshot().inputs.length === watched?.inputCount
  try {
    await (isWatching() && isUntouched() ? replaceBranch(recording) : openAsBranch(recording, 0))
  } catch (error) {
    // The user canceled the replay, or the connection notice reports why it stopped.
    if (error instanceof WorkerStoppedError) return
    throw error
  }
  useExperiment.setState({
    watched: { branch: useBranches.getState().current, ownBranch, inputCount: snapshot().inputs.length },
  })
  noticeTrial(atMs, change)
  const speed = Math.max(1, Math.min(30, Math.round((recording.untilMs - atMs) / 30_000)))
  const view = chartsViewOf(chart)?.replace('charts:', 'workload:') ?? 'app'
  await playClip({ fromMs: atMs - 2000, untilMs: recording.untilMs - 1, view, speed }, isWatching)
}

/** Writes the value into the user's own file, on the user's own branch. */
export async function takeValue(value: unknown): Promise<void> {
  const { variable, watched } = useExperiment.getState()
  const own = useBranches.getState().others.find(({ name }) => name === watched?.ownBranch)
  if (isWatching() && own) await returnTo(own)
  if (variable) setField(variable, value)
}
