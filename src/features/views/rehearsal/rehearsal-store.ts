// Runs the three scenarios in replay workers, and keeps their results while views come and go.
import { useSyncExternalStore } from 'react'
import { create } from 'zustand'
import { isChange } from '#common/lesson/engine/learner-inputs.ts'
import { recording, snapshot } from '#src/bridge/commands.ts'
import { openAsBranch, replaceBranch, returnTo } from '#src/bridge/fork.ts'
import { WorkerStoppedError } from '#src/bridge/guarded-link.ts'
import { runTrials, type TrialJob } from '#src/bridge/run-trials.ts'
import { currentCluster, onFrame } from '#src/state/cluster/cluster-store.ts'
import { useSession } from '#src/state/storage/session.ts'
import { dropBranch, setWatchedRehearsal, useBranches } from '#src/state/time/branches.ts'
import { usePlayback } from '#src/state/time/playback.ts'
import type { Recording } from '#workers/contract/recording.ts'
import type { RehearsalRun, RehearsalScenario } from '#workers/contract/rehearsal.ts'
import { playClip, restorePlayback } from './play-clip.ts'

type Rehearsals = {
  readonly namespace: string | undefined
  /** The run that was rehearsed. */
  readonly base: Recording | undefined
  readonly runs: readonly RehearsalRun[]
  readonly isRunning: boolean
  readonly error: string | undefined
}

/** How the run on screen relates to the results. */
type Standing = 'current' | 'watching' | 'stale'

export const scenarios: readonly RehearsalScenario[] = ['rollout', 'drain', 'node-failure']

export const noRehearsals: Rehearsals = {
  namespace: undefined,
  base: undefined,
  runs: [],
  isRunning: false,
  error: undefined,
}

export const useRehearsals = create<Rehearsals>(() => noRehearsals)

let running = new AbortController()

restoreResults()
useBranches.subscribe(({ rehearsal }, before) => rehearsal !== before.rehearsal && restoreResults())
// A session's branches are restored just after its ID has been set.
useSession.subscribe(({ id }, before) => id !== before.id && queueMicrotask(followSession))

/** Results belong to the session that was rehearsed. */
function followSession(): void {
  cancelRehearsal()
  useRehearsals.setState(noRehearsals)
  restoreResults()
}

/** Shows the results that a session was stored with. */
function restoreResults(): void {
  const { rehearsal } = useBranches.getState()
  if (!rehearsal || rehearsal.base === useRehearsals.getState().base) return
  const { ownBranch: _, ...results } = rehearsal
  cancelRehearsal()
  useRehearsals.setState({ ...noRehearsals, ...results })
}

function storeResults(ownBranch: string): void {
  const { namespace, base, runs } = useRehearsals.getState()
  if (base) setWatchedRehearsal({ ownBranch, namespace, base, runs })
}

export async function startRehearsal(namespace: string | undefined): Promise<void> {
  cancelRehearsal()
  setWatchedRehearsal(undefined)
  running = new AbortController()
  const { signal } = running
  useRehearsals.setState({ ...noRehearsals, namespace, isRunning: true })
  try {
    const { nowMs } = currentCluster()
    const base = await recording(usePlayback.getState().isPast ? nowMs : undefined)
    if (signal.aborted) return
    useRehearsals.setState({ base })
    const arrived: (RehearsalRun | undefined)[] = scenarios.map(() => undefined)
    const jobs = scenarios.map(
      (scenario, at): TrialJob =>
        async (api) => {
          arrived[at] = await api.rehearse(base, scenario, namespace)
          if (signal.aborted) return
          // They are shown in the order of the scenarios.
          const runs = arrived.filter((_, index) => arrived.slice(0, index + 1).every(Boolean)) as RehearsalRun[]
          useRehearsals.setState({ runs })
          const { rehearsal } = useBranches.getState()
          if (rehearsal) storeResults(rehearsal.ownBranch)
        },
    )
    await runTrials(() => jobs.shift(), signal)
  } catch (error) {
    if (!signal.aborted) useRehearsals.setState({ error: (error as Error).message })
  }
  if (!signal.aborted) cancelRehearsal()
}

/** Keeps the results that have arrived. */
export function cancelRehearsal(): void {
  running.abort()
  useRehearsals.setState({ isRunning: false })
}

/** The user's run is kept as a branch. One watched rehearsal replaces another. */
export async function watchRehearsal({ recording: run, clip }: RehearsalRun): Promise<void> {
  try {
    if (standing() === 'watching') await replaceBranch(run)
    else {
      storeResults(useBranches.getState().current)
      await openAsBranch(run, useRehearsals.getState().base?.untilMs ?? 0)
    }
    await playClip(clip, () => standing() === 'watching')
  } catch (error) {
    // The user canceled the replay, or the connection notice reports why it stopped.
    if (!(error instanceof WorkerStoppedError)) throw error
  }
}

export async function returnToOwnRun(): Promise<void> {
  const { others, current, rehearsal } = useBranches.getState()
  const own = others.find(({ name }) => name === rehearsal?.ownBranch)
  if (own && (await returnTo(own))) {
    dropBranch(current)
    setWatchedRehearsal(undefined)
  }
  if (standing() !== 'watching') await restorePlayback()
}

export function useStanding(): Standing {
  return useSyncExternalStore(onFrame, standing)
}

function standing(): Standing {
  const { base, runs } = useRehearsals.getState()
  const shown = base && changesOf(snapshot())
  if (!base || shown === changesOf(base)) return 'current'
  return runs.some((run) => changesOf(run.recording) === shown) ? 'watching' : 'stale'
}

const knownChanges = new WeakMap<Recording['inputs'], string>()

/** The same for two runs if the user has changed the same things in both. */
function changesOf({ seed, inputs }: Recording): string {
  const known = knownChanges.get(inputs)
  if (known !== undefined) return known
  const changes = inputs.filter(isChange).map((input) => `${input.atMs} ${'line' in input ? input.line : input.type}`)
  const text = [seed, ...changes].join('\n')
  knownChanges.set(inputs, text)
  return text
}
