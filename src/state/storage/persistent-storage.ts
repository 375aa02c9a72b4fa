import { create } from 'zustand'

/** `isRefused`: the browser may delete our storage, as Safari does after seven days of use without a visit. */
export const usePersistence = create<{ readonly isRefused: boolean }>(() => ({ isRefused: false }))

let hasRequested = false

/** Asks the browser not to evict our storage. Firefox prompts, so call it only when the user saves something or begins coursework. */
export function requestPersistentStorage(): void {
  if (hasRequested) return
  hasRequested = true
  // navigator.storage does not exist on plain http.
  void Promise.resolve(navigator.storage?.persist?.())
    .catch(() => false)
    .then((isGranted) => usePersistence.setState({ isRefused: !isGranted }))
}

/** For any change to a cluster, in the browsers that decide without a prompt. */
export function requestPersistentStorageSilently(): void {
  if (!navigator.userAgent.includes('Firefox/')) requestPersistentStorage()
}
