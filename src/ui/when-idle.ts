/** Stands in for an idle period in Safari, which does not report one. */
const fallbackDelayMs = 200

/** Runs `work` when the page has nothing else to do, as to compile code that a press will need. Returns a function that cancels it. */
export function whenIdle(work: () => void): () => void {
  if (typeof requestIdleCallback === 'undefined') {
    const timer = setTimeout(work, fallbackDelayMs)
    return () => clearTimeout(timer)
  }
  const request = requestIdleCallback(work)
  return () => cancelIdleCallback(request)
}
