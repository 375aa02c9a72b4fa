// Takes a checkpoint in two steps. Only the first, which collects references to immutable data, stops the simulation.
import { currentRelease } from '#common/recording/releases.ts'
import { captureMachine, isControlPlaneDegraded, type MachineState } from '../../cluster/checkpoint/machine-state.ts'
import type { Checkpoint } from '../../contract/recording.ts'
import type { GiveWay } from '../../simulation/agenda.ts'
import type { Run } from './run.ts'
import { withNotes } from './saved-notes.ts'
import { currentRevision, type SavedState } from './saved-state.ts'
import { encodeState } from './state-codec.ts'

type Capture = Omit<Checkpoint, 'state'> & { readonly state: SavedState }

export async function captureRun(run: Run, giveWay: GiveWay): Promise<Capture> {
  const { cluster, laptop, recorder, nowMs, replayCost, linkFaults } = run
  const machines: MachineState[] = []
  const isDegraded = isControlPlaneDegraded(cluster)
  for (const machine of cluster.simulation.machines) {
    machines.push(withNotes(cluster, captureMachine(cluster, machine, isDegraded)))
    await giveWay()
  }
  const state = {
    revision: currentRevision,
    machines,
    linkFaults,
    shells: laptop.savedShells(),
    traffic: laptop.traffic?.snapshot() ?? [],
    series: laptop.series.store.save(),
    ...(recorder.inputs.some(({ type }) => type === 'script') && { effects: [...laptop.effects.entries] }),
  }
  return { atMs: nowMs, inputCount: recorder.inputs.length, replayCost, release: currentRelease, state }
}

/** Undefined if the state exceeds the limits of a checkpoint. */
export async function encodeCapture(capture: Capture, giveWay: GiveWay): Promise<Checkpoint | undefined> {
  const state = await encodeState(capture.state, giveWay)
  return state === undefined ? undefined : { ...capture, state }
}
