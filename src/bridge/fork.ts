// Branching: the run is replayed up to the chosen moment in a fresh worker, and its former continuation is kept as a branch.
import type { Recording, Replayed } from '../../workers/contract/recording.ts'
import { currentCluster } from '../state/cluster/cluster-store.ts'
import { useConnection } from '../state/cluster/connection.ts'
import {
  type Branch,
  displaceRedo,
  leaveBranch,
  restoreBranches,
  swapBranch,
  useBranches,
} from '../state/time/branches.ts'
import { isOpening, keepTypedFiles, opened, outcome, play, recording, seek, startOver } from './commands.ts'
import { WorkerStoppedError } from './guarded-link.ts'

/** Continues from the displayed moment, as if nothing had happened after it. */
export async function continueFromHere(atMs: number = currentCluster().nowMs): Promise<void> {
  if (isOpening()) await opened()
  const [whole, before, end] = await Promise.all([recording(), recording(atMs), outcome()])
  await switchBranch(whole, before, () => leaveBranch({ recording: whole, outcome: end, partedAtMs: atMs }))
}

/** Opens `run`, which continues this run from `partedAtMs`, as a new branch. */
export async function openAsBranch(run: Recording, partedAtMs: number): Promise<void> {
  const [whole, end] = await Promise.all([recording(), outcome()])
  await switchBranch(whole, run, () => leaveBranch({ recording: whole, outcome: end, partedAtMs }))
}

/** Opens `run` in place of the current branch, which is dropped. */
export async function replaceBranch(run: Recording): Promise<void> {
  await switchBranch(await recording(), run, displaceRedo)
}

/** Like `continueFromHere`, and time passes. */
export async function playFromHere(): Promise<void> {
  await continueFromHere()
  await play()
}

/** Resumes another branch where it was left, and keeps the current one. */
export async function returnTo({ name, recording: run }: Branch): Promise<Replayed | undefined> {
  const [whole, end] = await Promise.all([recording(), outcome()])
  return switchBranch(whole, run, () => swapBranch(name, { recording: whole, outcome: end }))
}

/**
 * Replays `to` in place of `from`. If the user cancels, `from` and the list of branches are restored, and the promise rejects,
 * so that the action that needed the new branch does not run on the old one.
 */
export async function switchBranch(
  from: Recording,
  to: Recording,
  updateBranches: () => void,
): Promise<Replayed | undefined> {
  const branches = useBranches.getState()
  const { nowMs, headMs } = currentCluster()
  updateBranches()
  keepTypedFiles(from)
  const replayed = await startOver(to, true)
  const { connection } = useConnection.getState()
  if (connection.phase !== 'failed' || connection.why !== 'canceled') return replayed
  restoreBranches(branches)
  if ((await startOver(from, true)) && nowMs < headMs) await seek(nowMs)
  throw new WorkerStoppedError()
}
