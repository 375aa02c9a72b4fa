// An attempt is stored under the ID of the session that holds its cluster.

import { type Attempt, solvedCount } from '#common/lesson/engine/attempt.ts'
import { attemptKey } from '#src/state/lessons/lesson.ts'
import { localKeys, readLocal, updateLocal, writeLocal } from '#src/state/storage/local-json.ts'
import type { Lesson } from '#workers/contract/lesson.ts'
import { updateProgress, useProgress } from '../catalog/progress.ts'
import { runHost } from './run-host.ts'

export type StoredAttempt = { readonly sessionId: string; readonly attempt: Attempt }

export function loadAttempt(sessionId: string): Attempt | undefined {
  const attempt = readLocal(attemptKey(sessionId)) as Attempt | undefined
  return typeof attempt?.key === 'string' && Array.isArray(attempt.entries) && !attempt.setAside ? attempt : undefined
}

export function storedAttempts(): StoredAttempt[] {
  const prefix = attemptKey('')
  return localKeys().flatMap((key) => {
    const sessionId = key.slice(prefix.length)
    const attempt = key.startsWith(prefix) ? loadAttempt(sessionId) : undefined
    return attempt ? [{ sessionId, attempt }] : []
  })
}

/** The learner's attempts with a seed at any of a lesson's copies: first the one to continue, then the furthest. */
export function findAttempts(keys: readonly string[], seed: number): StoredAttempt[] {
  const isCurrent = ({ sessionId, attempt }: StoredAttempt): boolean =>
    useProgress.getState()[attempt.key]?.sessionId === sessionId
  return storedAttempts()
    .filter(({ attempt }) => attempt.seed === seed && keys.includes(attempt.key) && isProgress(attempt))
    .sort((a, b) => Number(isCurrent(b)) - Number(isCurrent(a)) || b.attempt.passed.length - a.attempt.passed.length)
}

export function othersInGroup({ sessionId, attempt: { group } }: StoredAttempt): StoredAttempt[] {
  if (group === undefined) return []
  return storedAttempts().filter((one) => one.attempt.group === group && one.sessionId !== sessionId)
}

export function saveAttempt(sessionId: string, attempt: Attempt): void {
  writeLocal(attemptKey(sessionId), attempt)
}

/**
 * Keeps the other fields as they are stored, because another tab may have the same attempt open. A tab that has fallen behind writes
 * nothing: its run conflicts with the stored one, so it is about to continue in a session of its own.
 */
export function saveChange(sessionId: string, before: Attempt, change: Partial<Attempt>): void {
  const changed = Object.entries(change).filter(([name, value]) => value !== before[name as keyof Attempt])
  const after = { ...before, ...change }
  updateLocal(attemptKey(sessionId), (value) => {
    const stored = (value ?? before) as Attempt
    if (isProgress(after) && [before, after].every((own) => own.passed.length < stored.passed.length)) return stored
    // These describe one run, so those of two tabs must not be mixed.
    const { entries, passed, passedAt } = after
    const hasRunChanged = entries !== before.entries || passed !== before.passed
    return { ...stored, ...Object.fromEntries(changed), ...(hasRunChanged && { entries, passed, passedAt }) }
  })
}

/** Updates the lesson's progress from the attempt as it is stored, which may be ahead of this tab's. */
export function saveProgress(sessionId: string, lesson: Lesson, isNewAttempt = false): void {
  const attempt = loadAttempt(sessionId)
  if (!attempt || !isProgress(attempt)) return
  const [solved, total] = [solvedCount(lesson, attempt), lesson.pages.length]
  updateProgress(attempt.key, { solved, total, isDone: solved === total, sessionId }, isNewAttempt)
}

function isProgress({ exam, isTalk }: Attempt): boolean {
  return !exam && !isTalk
}

/** The session stays. */
export function forgetAttempt(sessionId: string): void {
  writeLocal(attemptKey(sessionId), undefined)
}

export async function removeAttempt(sessionId: string): Promise<void> {
  forgetAttempt(sessionId)
  await runHost().remove(sessionId)
}
