// Opens a saved run: by replay, which keeps its history, or from its checkpoint when replay diverges or would be slow.
import type { Checkpoint, Recording, Replayed } from '../../contract/recording.ts'
import { bootRun } from './boot-run.ts'
import { captureRun } from './capture.ts'
import { findDivergence } from './find-divergence.ts'
import { Replay } from './replay.ts'
import { type DecodedCheckpoint, restoreRun } from './restore-run.ts'
import type { Run } from './run.ts'
import type { RunDriver } from './run-driver.ts'
import { decodeState } from './state-codec.ts'

export type OpenedRun = { readonly run: Run; readonly replayed: Replayed }

/** In trace records: about an hour of the default cluster. */
const maxReplayCost = 100_000

export async function reopenRun(saved: Recording, driver: RunDriver): Promise<OpenedRun> {
  const recording = saved.version === 1 ? await (await import('./format-1/convert.ts')).convert(saved, driver) : saved
  const opened = await open(recording, driver)
  // Format 1 was also written by builds before the release that the converter reproduces.
  return saved.hash !== undefined && saved.hash !== recording.hash ? { ...opened, replayed: 'different' } : opened
}

async function open(recording: Recording, driver: RunDriver): Promise<OpenedRun> {
  const latest = await decode(recording.checkpoint, recording, driver)
  if (latest && latest.checkpoint.replayCost > maxReplayCost) return restore(recording, latest, driver)
  const base = await decode(recording.base, recording, driver)
  const run = await (base ? restoreRun(recording, base, driver) : bootRun(recording, driver))
  const replay = new Replay(run, recording, driver)
  if (latest) {
    await replay.advance(latest.checkpoint.inputCount, latest.checkpoint.atMs)
    const { machines } = (await captureRun(run, driver.giveWay)).state
    const divergence = findDivergence(latest.state.machines, machines, recording.inputs[0]?.atMs ?? run.nowMs)
    if (replay.hasFailed || divergence !== undefined) return restore(recording, latest, driver)
  }
  await replay.finish()
  if (replay.hasFailed) return { run, replayed: 'different' }
  if (run.cluster.simulation.trace.hash === recording.hash) return { run, replayed: 'same' }
  return { run, replayed: latest ? 'equivalent' : 'unknown' }
}

async function restore(recording: Recording, from: DecodedCheckpoint, driver: RunDriver): Promise<OpenedRun> {
  const replay = new Replay(await restoreRun(recording, from, driver), recording, driver)
  await replay.finish()
  return { run: replay.run, replayed: replay.hasFailed ? 'different' : 'restored' }
}

/** Undefined if the checkpoint is damaged, or lies beyond the end of a run that was cut short by Undo. */
async function decode(
  checkpoint: Checkpoint | undefined,
  { seed, inputs, untilMs, topology }: Recording,
  { giveWay }: RunDriver,
): Promise<DecodedCheckpoint | undefined> {
  if (!checkpoint || checkpoint.inputCount > inputs.length || checkpoint.atMs > untilMs) return undefined
  const state = await decodeState(checkpoint.state, topology, giveWay).catch(() => undefined)
  if (state?.revision !== 0) return state && { checkpoint, state }
  const { migrateState } = await import('../../cluster/checkpoint/migration/migrate.ts')
  return { checkpoint, state: migrateState(state, seed, topology) }
}
