// Like time.Duration.String.

/** `1.186311ms`, `940.162µs`, `2s`, `1m30s`. */
export function goDuration(ms: number): string {
  const nanoseconds = Math.round(ms * 1e6)
  if (nanoseconds === 0) return '0s'
  if (nanoseconds < 1000) return `${nanoseconds}ns`
  if (nanoseconds < 1e6) return `${trimmed(nanoseconds / 1e3, 3)}µs`
  if (nanoseconds < 1e9) return `${trimmed(nanoseconds / 1e6, 6)}ms`
  const seconds = nanoseconds / 1e9
  const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor((seconds % 3600) / 60)]
  const rest = `${trimmed(seconds % 60, 9)}s`
  if (hours > 0) return `${hours}h${minutes}m${rest}`
  return minutes > 0 ? `${minutes}m${rest}` : rest
}

function trimmed(value: number, digits: number): string {
  return value.toFixed(digits).replace(/\.?0+$/, '')
}
