// The real time spent on each task of the running exam. It is stored apart from the exam, so that a tick overwrites nothing else.
import { readLocal, updateLocal, writeLocal } from '#src/state/storage/local-json.ts'

const key = 'wheelhouse.exam-times'

/** By the task's index. */
export function taskTimes(): Readonly<Record<number, number>> {
  return (readLocal(key) ?? {}) as Record<number, number>
}

export function addTaskTime(index: number, elapsedMs: number): void {
  updateLocal(key, (stored) => {
    const times = (stored ?? {}) as Record<number, number>
    return { ...times, [index]: (times[index] ?? 0) + elapsedMs }
  })
}

export function clearTaskTimes(): void {
  writeLocal(key, undefined)
}
