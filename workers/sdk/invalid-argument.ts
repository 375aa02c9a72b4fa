// Errors for the SDK's arguments, which may come from untyped JavaScript or from command-line flags.

export function invalid(name: string, expected: string, value: unknown): never {
  throw new TypeError(`${name} must be ${expected}, got ${typeof value === 'string' ? `"${value}"` : String(value)}`)
}

export function checkKeys(options: object, supported: readonly string[]): void {
  if (typeof options !== 'object' || options === null) invalid('options', 'an object', options)
  const unknown = Object.keys(options).find((key) => !supported.includes(key))
  if (unknown !== undefined)
    throw new TypeError(`unknown option "${unknown}". Supported options: ${supported.join(', ')}`)
}
