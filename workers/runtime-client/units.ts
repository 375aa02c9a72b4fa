// Durations and sizes as container tools print them. Like github.com/docker/go-units.
const minuteMs = 60_000

export function humanDuration(ms: number): string {
  if (ms < 1000) return 'Less than a second'
  if (ms < 2000) return '1 second'
  if (ms < minuteMs) return `${Math.floor(ms / 1000)} seconds`
  if (ms < 2 * minuteMs) return 'About a minute'
  if (ms < 60 * minuteMs) return `${Math.floor(ms / minuteMs)} minutes`
  const hours = Math.round(ms / 60 / minuteMs)
  if (hours === 1) return 'About an hour'
  return hours < 48 ? `${hours} hours` : `${Math.floor(hours / 24)} days`
}

function scale(bytes: number, base: number, units: readonly string[]): readonly [number, string] {
  const power = units.findLastIndex((_, at) => at === 0 || bytes >= base ** at)
  return [bytes / base ** power, units[power] ?? '']
}

/** `71.9MB`. */
export function decimalSize(bytes: number, digits = 3): string {
  const [value, unit] = scale(bytes, 1000, ['B', 'kB', 'MB', 'GB'])
  return `${Number(value.toPrecision(digits))}${unit}`
}

/** `7.637GiB`, or `1.9 MiB` in the style of ctr. */
export function binarySize(bytes: number, style?: 'ctr'): string {
  const [value, unit] = scale(bytes, 1024, ['B', 'KiB', 'MiB', 'GiB'])
  return style ? `${value.toFixed(1)} ${unit}` : `${Number(value.toPrecision(4))}${unit}`
}
