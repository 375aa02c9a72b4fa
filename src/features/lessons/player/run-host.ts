// What the player needs from other features. src/app/lessons.ts provides it.

import type { SavedFiles } from '#src/state/files/file-buffer.ts'
import type { SavedBranches } from '#src/state/time/branches.ts'
import type { Recording } from '#workers/contract/recording.ts'

type StoredRun = {
  readonly recording: Recording
  readonly futures: SavedBranches
  readonly files?: SavedFiles | undefined
}

type RunHost = {
  /** Stores the current run and starts another as a new session. */
  open(recording: Recording, name: string, sessionId: string): Promise<void>
  returnToPlayground(): Promise<void>
  /** False if the session is gone. */
  resume(sessionId: string): Promise<boolean>
  /** Reads a stored session without opening it. Undefined if it is gone. */
  load(sessionId: string): Promise<StoredRun | undefined>
  remove(sessionId: string): Promise<void>
}

let host: RunHost | undefined

export function setRunHost(value: RunHost): void {
  host = value
}

export function runHost(): RunHost {
  if (!host) throw new Error('the lesson player is not connected')
  return host
}
