import { readRecording } from '#src/bridge/read-recording.ts'
import type { Branch, SavedBranches, Undone, WatchedRehearsal } from '#src/state/time/branches.ts'

/** The readable branches; empty if an older version stored none. */
export function readBranches(value: unknown): SavedBranches {
  const { others, current, rehearsal, undone, displaced } = (value ?? {}) as Readonly<Record<string, unknown>>
  const { redo, commands } = (displaced ?? {}) as Readonly<Record<string, unknown>>
  const known = Array.isArray(others) ? others.flatMap((one: unknown) => readBranch(one) ?? []) : []
  return {
    others: known,
    current: isName(current) ? current : 'A',
    rehearsal: readRehearsal(rehearsal),
    undone: readUndone(undone),
    displaced: { redo: readUndone(redo), commands: readUndone(commands) },
  }
}

function readUndone(value: unknown): Undone | undefined {
  const { recording, inputCount } = (value ?? {}) as Readonly<Record<string, unknown>>
  return typeof inputCount === 'number' ? { recording: readRecording(recording), inputCount } : undefined
}

/** Results that cannot be read do not keep their session from opening. */
function readRehearsal(value: unknown): WatchedRehearsal | undefined {
  if (!value) return undefined
  try {
    const stored = value as WatchedRehearsal
    const runs = stored.runs.map((run) => ({ ...run, recording: readRecording(run.recording) }))
    return { ...stored, base: readRecording(stored.base), runs }
  } catch {
    return undefined
  }
}

function readBranch(value: unknown): Branch | undefined {
  const { name, recording, partedAtMs, undone } = (value ?? {}) as Readonly<Record<string, unknown>>
  if (!isName(name) || typeof partedAtMs !== 'number' || !(partedAtMs >= 0)) return undefined
  return { name, recording: readRecording(recording), partedAtMs, undone: readUndone(undone) }
}

function isName(value: unknown): value is string {
  return typeof value === 'string' && /^[A-Z]\d{0,3}$/.test(value)
}
