// The frozen engine of release 0.1.0. engine.js is unpacked from engine.js.gz during set-up; see scripts/format-1.
import type { RecordedChoice, RecordedInput, Recording } from '#workers/contract/recording.ts'
import type { GiveWay } from '#workers/simulation/agenda.ts'

export type Format1Simulation = {
  readonly agenda: { readonly nowMs: number }
  run(untilMs: number, shouldStop: () => boolean): Promise<boolean>
}

export type Format1Machine = {
  readonly name: string
  readonly on: boolean
  readonly bootedAtMs: number
  readonly stoppedUnits: readonly string[]
  /** The files that the machine came with. */
  readonly stock: ReadonlyMap<string, unknown>
  /** Each file is a list of records; a text file has one. */
  readonly files: ReadonlyMap<string, readonly unknown[]>
}

export type Format1Shell = {
  readonly variables: ReadonlyMap<string, string>
  readonly exported: ReadonlySet<string>
  readonly aliases: ReadonlyMap<string, string>
  readonly history: readonly string[]
  readonly directory: string
}

export function replayFormat1(
  recording: Recording,
  host: {
    settle(): Promise<void>
    readonly giveWay: GiveWay
    runTo(simulation: Format1Simulation, untilMs: number, isDone?: () => boolean): Promise<void>
  },
): Promise<{
  readonly inputs: readonly { readonly input: RecordedInput; readonly outcome: unknown }[]
  readonly choices: readonly RecordedChoice[]
  readonly atMs: number
  /** Trace records after the boot. */
  readonly records: number
  readonly hash: string
  readonly shell: Format1Shell
  readonly machines: readonly Format1Machine[]
}>
