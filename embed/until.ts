import { onFrame } from '../src/state/cluster-store.ts'

/** Resolves with the first frame after which the condition holds. */
export function until(holds: () => boolean): Promise<void> {
  return new Promise((resolve) => {
    if (holds()) return resolve()
    const stop = onFrame(() => {
      if (!holds()) return
      stop()
      resolve()
    })
  })
}
