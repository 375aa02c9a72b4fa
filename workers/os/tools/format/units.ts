// Sizes and durations in command arguments.

/** `512`, `4K`, `1MiB` or `1MB` (a power of 1000), in bytes. */
export function parseSize(text: string): number | undefined {
  const [, digits, unit = '', suffix] = /^(\d+(?:\.\d+)?|(?=[A-Z]))(?:([bcwkKmMgGtT])(iB|B)?)?$/.exec(text) ?? []
  if (digits === undefined) return undefined
  const factor =
    { b: 512, c: 1, w: 2, '': 1 }[unit] ?? (suffix === 'B' ? 1000 : 1024) ** ('KMGT'.indexOf(unit.toUpperCase()) + 1)
  return Math.floor(Number(digits || 1) * factor)
}

/** `1.5`, `2m` or `infinity`, in milliseconds. */
export function parseDuration(text: string): number | undefined {
  if (/^inf(inity)?$/i.test(text)) return Number.POSITIVE_INFINITY
  const [, amount, unit = ''] = /^((?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?)([smhd]?)$/.exec(text) ?? []
  return amount === undefined ? undefined : Number(amount) * ({ m: 60_000, h: 3_600_000, d: 86_400_000 }[unit] ?? 1000)
}
