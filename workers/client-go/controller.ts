// The worker loop of every controller: take a key, reconcile it, and requeue it with backoff if that fails. The work
// queue guarantees that no two workers reconcile the same key at once.
import { klog } from '../component-base/klog.ts'
import type { Host } from '../simulation/host.ts'
import { NetworkError } from '../simulation/network-error.ts'
import { ApiError, isApiError } from './rest-client.ts'
import type { WorkQueue } from './work-queue.ts'

export type ControllerOptions = {
  /** The name in the trace, such as `deployment`. */
  readonly name: string
  readonly queue: WorkQueue
  /** The number of keys that are reconciled concurrently. */
  readonly workers: number
  reconcile(key: string): Promise<void>
  /** Called when a worker takes or finishes a key, to update the diagram. */
  onChange?(): void
}

/** Requeues a key without logging an error, as when a cache is stale or a limit is reached. */
export class RetryLater extends Error {}

/** Starts the workers; they run until the program ends. */
export function runController(host: Host, options: ControllerOptions): void {
  for (let i = 0; i < options.workers; i++) host.spawn(() => work(host, options))
}

async function work(host: Host, { name, queue, reconcile, onChange }: ControllerOptions): Promise<never> {
  for (;;) {
    const key = await queue.get()
    onChange?.()
    try {
      await reconcile(key)
      queue.forget(key)
    } catch (error) {
      if (!isRetriable(error)) throw error
      if (!(error instanceof RetryLater))
        host.trace.decision('retry', undefined, { controller: name, key, error: error.message })
      // Conflicts are routine, and upstream does not log them at the default verbosity.
      if (!(error instanceof RetryLater) && !isApiError(error, 'Conflict'))
        klog(host, 'E', 'controller.go:150', 'Unhandled Error', {
          err: `sync "${key}" failed with ${error.message}`,
          logger: `${name}-controller`,
        })
      queue.addRateLimited(key)
    }
    queue.done(key)
    onChange?.()
  }
}

/** Any other error, such as a TypeError, is a bug in the simulation. It crashes the program so that it is noticed. */
export function isRetriable(error: unknown): error is Error {
  return error instanceof ApiError || error instanceof NetworkError || error instanceof RetryLater
}
