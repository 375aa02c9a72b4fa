// An attempt is stored under the ID of the session that holds its cluster.
import type { Attempt } from '../../../../lesson/engine/attempt.ts'
import { attemptKey } from '../../../state/lessons/lesson.ts'
import { readLocal, updateLocal, writeLocal } from '../../../state/storage/local-json.ts'
import { runHost } from './run-host.ts'

export function loadAttempt(sessionId: string): Attempt | undefined {
  const attempt = readLocal(attemptKey(sessionId)) as Attempt | undefined
  return typeof attempt?.key === 'string' && Array.isArray(attempt.entries) ? attempt : undefined
}

export function saveAttempt(sessionId: string, attempt: Attempt): void {
  writeLocal(attemptKey(sessionId), attempt)
}

/** Keeps the other fields as they are stored, because another tab may have the same attempt open. */
export function saveChange(sessionId: string, before: Attempt, change: Partial<Attempt>): void {
  const changed = Object.entries(change).filter(([name, value]) => value !== before[name as keyof Attempt])
  updateLocal(attemptKey(sessionId), (stored) => ({ ...(stored ?? before), ...Object.fromEntries(changed) }))
}

/** The session stays. */
export function forgetAttempt(sessionId: string): void {
  writeLocal(attemptKey(sessionId), undefined)
}

export async function removeAttempt(sessionId: string): Promise<void> {
  forgetAttempt(sessionId)
  await runHost().remove(sessionId)
}
