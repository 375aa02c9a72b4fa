import { stoppedPrograms } from '#common/recording/program-history.ts'
import { restoreMachines } from '../../cluster/checkpoint/restore-machines.ts'
import type { Checkpoint, Recording } from '../../contract/recording.ts'
import { inject } from '../inject.ts'
import { Run } from './run.ts'
import { type RunDriver, warmUpMs } from './run-driver.ts'
import { restoreNotes } from './saved-notes.ts'
import type { SavedState } from './saved-state.ts'

export type DecodedCheckpoint = { readonly checkpoint: Checkpoint; readonly state: SavedState }

/** Brings up a cluster in the state of a checkpoint, and performs none of the later inputs. */
export async function restoreRun(recording: Recording, from: DecodedCheckpoint, driver: RunDriver): Promise<Run> {
  const { checkpoint, state } = from
  // Choices are dated in whole milliseconds: this separates the new ones from those before the checkpoint.
  const startMs = Math.floor(checkpoint.atMs) + 1
  const cluster = driver.createCluster(startMs)
  cluster.simulation.choices.reuse(recording.choices?.filter(([atMs]) => atMs >= startMs) ?? [])
  cluster.simulation.programs.stopped = stoppedPrograms(recording)
  restoreMachines(cluster, state.machines)
  for (const fault of state.linkFaults) inject(cluster, fault)
  const laptop = await driver.createLaptop(cluster, state.shells)
  laptop.series.resume(state.series ?? [], startMs + warmUpMs)
  for (const output of laptop.earlierOutput()) driver.showOutput?.(output)
  restoreNotes(cluster, state.machines)
  await driver.runTo(startMs + warmUpMs)
  // The warm-up starts the static pods again, which is no event of the run.
  laptop.effects.entries.length = 0
  for (const effect of state.effects ?? []) laptop.effects.entries.push(effect)
  for (const flow of state.traffic ?? []) void laptop.setTraffic(flow.fault, flow)
  await cluster.simulation.agenda.settle()
  return new Run(cluster, laptop, recording, checkpoint, state.linkFaults)
}
