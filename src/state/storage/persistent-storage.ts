let hasRequested = false

/** Asks the browser not to evict our storage. Call it only when the user saves or names something, because Firefox prompts. */
export function requestPersistentStorage(): void {
  if (hasRequested) return
  hasRequested = true
  // navigator.storage does not exist on plain http.
  navigator.storage?.persist?.().catch(() => undefined)
}
