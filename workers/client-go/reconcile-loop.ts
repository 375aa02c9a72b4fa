// The loop of a small controller that looks at its whole state each time.
import type { KubeObject } from '../apimachinery/object.ts'
import type { Host } from '../simulation/host.ts'
import { isRetriable } from './controller.ts'
import type { Informer } from './informer.ts'

const retryMs = 5000

type Options = {
  readonly informers: readonly Pick<Informer<KubeObject>, 'addHandler'>[]
  /** Also runs it at this interval. */
  readonly periodMs?: number
  onError(error: Error): void
}

/** Runs `reconcile` now, whenever an informer sees a change, and again after an API error. */
export async function reconcileLoop(
  host: Host,
  { informers, periodMs, onError }: Options,
  reconcile: () => Promise<void>,
): Promise<never> {
  const changed = host.signal()
  const notify = () => changed.notify()
  for (const informer of informers) informer.addHandler({ onAdd: notify, onUpdate: notify, onDelete: notify })
  if (periodMs) host.clock.every(periodMs, notify)
  for (;;) {
    try {
      await reconcile()
    } catch (error) {
      if (!isRetriable(error)) throw error
      onError(error)
      host.clock.after(retryMs, notify)
    }
    await changed.wait()
  }
}
