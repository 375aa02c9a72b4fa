import type { StoreApi } from 'zustand'

/** Resolves at once if the condition holds, or else after the first change of the store that makes it hold. */
export function whenState<T>(store: StoreApi<T>, holds: (state: T) => boolean, signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    const settle = (): void => {
      if (!signal.aborted && !holds(store.getState())) return
      unsubscribe()
      signal.removeEventListener('abort', settle)
      if (signal.aborted) reject(signal.reason)
      else resolve()
    }
    const unsubscribe = store.subscribe(settle)
    signal.addEventListener('abort', settle)
    settle()
  })
}
