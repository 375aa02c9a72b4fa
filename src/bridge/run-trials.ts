// Runs trials side by side, each in a copy of the run. The number of workers bounds the memory.
import { maxCopies, openReplayWorker, type ReplayWorker } from './replay-worker.ts'

export type TrialJob = (api: ReplayWorker['api']) => Promise<void>

/** Ends when `next` has no more jobs, and rejects with the first failure. Aborting stops the workers at once, and is no failure. */
export async function runTrials(next: () => TrialJob | undefined, signal: AbortSignal): Promise<void> {
  const workers: ReplayWorker[] = []
  const stop = (): void => {
    for (const worker of workers.splice(0)) worker?.terminate()
  }
  const work = async (_: unknown, lane: number): Promise<void> => {
    for (let job = next(); job && !signal.aborted; job = next()) await job((workers[lane] ??= openReplayWorker()).api)
  }
  signal.addEventListener('abort', stop)
  try {
    await Promise.all(Array.from({ length: maxCopies() }, work))
  } catch (error) {
    if (!signal.aborted) throw error
  } finally {
    stop()
  }
}
