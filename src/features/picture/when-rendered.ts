/** Resolves at once if the condition holds, or else after the change to `root`'s content that makes it hold. */
export function whenRendered(root: Element, holds: () => boolean, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    const check = (): void => {
      if (!signal?.aborted && !holds()) return
      observer.disconnect()
      signal?.removeEventListener('abort', check)
      if (signal?.aborted) reject(signal.reason)
      else resolve()
    }
    const observer = new MutationObserver(check)
    observer.observe(root, { subtree: true, childList: true, attributes: true })
    signal?.addEventListener('abort', check)
    check()
  })
}
