// Formats dates like GNU date in the C locale.

export type Zone = { readonly name: string; readonly offsetMinutes: number }

export const monthNames: readonly string[] =
  'January February March April May June July August September October November December'.split(' ')
export const dayNames: readonly string[] = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ')
export const defaultDateFormat = '%a %b %e %H:%M:%S %Z %Y'
export const utc: Zone = { name: 'UTC', offsetMinutes: 0 }

const dayMs = 86_400_000
const composites: Readonly<Record<string, string>> = {
  c: '%a %b %e %H:%M:%S %Y',
  D: '%m/%d/%y',
  F: '%Y-%m-%d',
  h: '%b',
  r: '%I:%M:%S %p',
  R: '%H:%M',
  T: '%H:%M:%S',
  x: '%m/%d/%y',
  X: '%H:%M:%S',
}

export function strftime(format: string, unixMs: number, zone = utc): string {
  const date = new Date(Math.floor(unixMs) + zone.offsetMinutes * 60_000)
  const [year, hour, weekday] = [date.getUTCFullYear(), date.getUTCHours(), date.getUTCDay()]
  const dayOfYear = Math.floor((date.getTime() - Date.UTC(year, 0, 1)) / dayMs)
  // An ISO week belongs to the year of its Thursday.
  const thursday = new Date(date.getTime() + (3 - ((weekday + 6) % 7)) * dayMs)
  const isoYear = thursday.getUTCFullYear()
  const numbers: Readonly<Record<string, readonly [value: number, width: number, pad?: string]>> = {
    C: [Math.floor(year / 100), 2],
    d: [date.getUTCDate(), 2],
    e: [date.getUTCDate(), 2, ' '],
    G: [isoYear, 4],
    H: [hour, 2],
    I: [hour % 12 || 12, 2],
    j: [dayOfYear + 1, 3],
    k: [hour, 2, ' '],
    l: [hour % 12 || 12, 2, ' '],
    m: [date.getUTCMonth() + 1, 2],
    M: [date.getUTCMinutes(), 2],
    q: [Math.floor(date.getUTCMonth() / 3) + 1, 1],
    s: [Math.floor(unixMs / 1000), 1],
    S: [date.getUTCSeconds(), 2],
    u: [weekday || 7, 1],
    U: [Math.floor((dayOfYear + 7 - weekday) / 7), 2],
    V: [Math.floor((thursday.getTime() - Date.UTC(isoYear, 0, 1)) / dayMs / 7) + 1, 2],
    w: [weekday, 1],
    W: [Math.floor((dayOfYear + 7 - ((weekday + 6) % 7)) / 7), 2],
    y: [year % 100, 2],
    Y: [year, 4],
  }
  const minutes = Math.abs(zone.offsetMinutes)
  const offset = [Math.floor(minutes / 60), minutes % 60].map((part) => `${part}`.padStart(2, '0'))
  const sign = zone.offsetMinutes < 0 ? '-' : '+'
  const words: Readonly<Record<string, string | undefined>> = {
    a: dayNames[weekday]?.slice(0, 3),
    A: dayNames[weekday],
    b: monthNames[date.getUTCMonth()]?.slice(0, 3),
    B: monthNames[date.getUTCMonth()],
    n: '\n',
    p: hour < 12 ? 'AM' : 'PM',
    P: hour < 12 ? 'am' : 'pm',
    t: '\t',
    z: sign + offset.join(''),
    ':z': sign + offset.join(':'),
    Z: zone.name,
    '%': '%',
  }
  return format.replace(/%([-_0^]*)(\d{0,3})(:z|.)/g, (whole, flags: string, width: string, letter: string) => {
    if (letter === 'N') {
      const nanoseconds = `${Math.floor((unixMs - Math.floor(unixMs / 1000) * 1000) * 1000)}000`.padStart(9, '0')
      return nanoseconds.slice(0, Number(width) || 9)
    }
    const number = numbers[letter]
    if (number) {
      const pad = flags.includes('_') ? ' ' : flags.includes('0') ? '0' : (number[2] ?? '0')
      return `${number[0]}`.padStart(flags.includes('-') ? 0 : Number(width) || number[1], pad)
    }
    const composite = composites[letter]
    const text = composite ? strftime(composite, unixMs, zone) : words[letter]
    return text === undefined ? whole : (flags.includes('^') ? text.toUpperCase() : text).padStart(Number(width))
  })
}
