// Drains the microtask queue in Node.js, for tests and command-line tools.
export function settle(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve))
}
