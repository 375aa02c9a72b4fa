// Text formats that the administration commands share.

/** Aligns columns. Each of `widths` is a minimum; a negative one aligns right. */
export function table(rows: readonly (readonly string[])[], widths: readonly number[] = []): string[] {
  const widest = (rows[0] ?? []).map((_, at) =>
    Math.max(Math.abs(widths[at] ?? 0), ...rows.map((row) => row[at]?.length ?? 0)),
  )
  const pad = (cell: string, at: number) =>
    (widths[at] ?? 0) < 0 ? cell.padStart(widest[at] ?? 0) : cell.padEnd(widest[at] ?? 0)
  return rows.map((row) => row.map(pad).join(' ').trimEnd())
}

/** `1.9G` or `98G`, rounded up as df does. */
export function humanSize(bytes: number): string {
  let [value, unit] = [bytes, 0]
  while (value >= 1024 && unit < 4) [value, unit] = [value / 1024, unit + 1]
  const number = value <= 9.9 && unit > 0 ? (Math.ceil(value * 10) / 10).toFixed(1) : Math.ceil(value)
  return `${number}${['', 'K', 'M', 'G', 'T'][unit]}`
}

/** `Thu 2026-01-01 00:00:05 UTC`. */
export function formatTimestamp(unixMs: number): string {
  const date = new Date(unixMs)
  return `${date.toUTCString().slice(0, 3)} ${date.toISOString().slice(0, 19).replace('T', ' ')} UTC`
}

/** Matches a unit name, package name or version against a pattern with `*` and `?`. */
export function matchesWildcard(pattern: string, text: string): boolean {
  let ends = [0]
  for (const symbol of pattern) {
    const [first = text.length + 1] = ends
    if (symbol === '*') ends = Array.from({ length: text.length + 1 - first }, (_, at) => first + at)
    else ends = ends.filter((at) => at < text.length && (symbol === '?' || text[at] === symbol)).map((at) => at + 1)
  }
  return ends.includes(text.length)
}
