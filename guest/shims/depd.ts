// The real package reads V8's call sites.
export default function depd(namespace: string): object {
  const reported = new Set<string>()
  const deprecate = (message: string): void => {
    if (!reported.has(message)) console.error(`${namespace} deprecated ${message}`)
    reported.add(message)
  }
  return Object.assign(deprecate, { function: (wrapped: unknown) => wrapped, property: () => {} })
}
