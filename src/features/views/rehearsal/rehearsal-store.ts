// Runs the three scenarios in replay workers, and keeps their results while views come and go.
import { useSyncExternalStore } from 'react'
import { create } from 'zustand'
import { isChange } from '#common/lesson/engine/learner-inputs.ts'
import { recording, snapshot } from '#src/bridge/commands.ts'
import { openAsBranch, replaceBranch, returnTo } from '#src/bridge/fork.ts'
import { WorkerStoppedError } from '#src/bridge/guarded-link.ts'
import { maxCopies, openReplayWorker, type ReplayWorker } from '#src/bridge/replay-worker.ts'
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

const workers: ReplayWorker[] = []
let attempts = 0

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
  const attempt = attempts
  useRehearsals.setState({ ...noRehearsals, namespace, isRunning: true })
  try {
    const { nowMs } = currentCluster()
    const base = await recording(usePlayback.getState().isPast ? nowMs : undefined)
    if (attempt !== attempts) return
    useRehearsals.setState({ base })
    for (const result of rehearseAll(base, namespace)) {
      const run = await result
      if (attempt !== attempts) return
      useRehearsals.setState(({ runs }) => ({ runs: [...runs, run] }))
      const { rehearsal } = useBranches.getState()
      if (rehearsal) storeResults(rehearsal.ownBranch)
    }
  } catch (error) {
    if (attempt === attempts) useRehearsals.setState({ error: (error as Error).message })
  }
  if (attempt === attempts) cancelRehearsal()
}

/** The scenarios run side by side. If there are fewer workers, a scenario waits for the one before it in its worker. */
function rehearseAll(base: Recording, namespace: string | undefined): readonly Promise<RehearsalRun>[] {
  const count = maxCopies()
  const results: Promise<RehearsalRun>[] = []
  for (const [at, scenario] of scenarios.entries()) {
    const { api } = (workers[at % count] ??= openReplayWorker())
    results.push(Promise.resolve(results[at - count]).then(() => api.rehearse(base, scenario, namespace)))
  }
  // After the first failure, nothing waits for the others.
  void Promise.allSettled(results)
  return results
}

/** Keeps the results that have arrived. */
export function cancelRehearsal(): void {
  attempts++
  for (const worker of workers.splice(0)) worker.terminate()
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
