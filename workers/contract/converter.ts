// The interface of a converter: the built engine of an earlier release, which opens what that release and all before it stored.
// Converters are frozen, so nothing here can change its meaning. See "Converters" in docs/contributing/recording-format.md.
import type { ReplayFindings } from './homework.ts'
import type { Lesson } from './lesson.ts'
import type { Recording, Replayed, UnreadableCheckpoint } from './recording.ts'

/** Real time, which the caller lends to the converter. */
export type ConverterPlatform = {
  readonly settle: () => Promise<void>
  readonly nowMs: () => number
  readonly pause: (ms: number) => Promise<void>
}

export type ConvertedRun = {
  /** The run with a checkpoint of its end. That checkpoint and the run's own base are in the form that this release wrote. */
  readonly recording: Recording
  readonly replayed: Replayed
  readonly unreadable: readonly UnreadableCheckpoint[]
}

export type Converter = {
  /** Opens a recording, and saves it with a checkpoint of its end. `onProgress` gets a fraction from 0 to 1. */
  convert(
    platform: ConverterPlatform,
    recording: Recording,
    onProgress: (fraction: number) => void,
  ): Promise<ConvertedRun>
  /** As `HomeworkApi.verifyRuns`. */
  verifyRuns(
    platform: ConverterPlatform,
    lesson: Lesson,
    packedRuns: string,
    claims: readonly number[],
  ): Promise<ReplayFindings>
}
