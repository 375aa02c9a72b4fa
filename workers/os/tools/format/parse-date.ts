// Reads the dates of `date -d` and `touch -d`: the common forms of gnulib's parse_datetime.
import { dayNames, monthNames, utc, type Zone } from './strftime.ts'

const unitMs: Readonly<Record<string, number>> = {
  sec: 1000,
  second: 1000,
  min: 60_000,
  minute: 60_000,
  hour: 3_600_000,
  day: 86_400_000,
  week: 604_800_000,
  fortnight: 1_209_600_000,
}
const ordinals: Readonly<Record<string, number>> = { last: -1, this: 0, next: 1 }
const month = `(${monthNames.map((name) => `${name.slice(0, 3)}(?:${name.slice(3)})?`).join('|')})`.toLowerCase()
const weekday = `(${dayNames.map((name) => `${name.slice(0, 3)}(?:${name.slice(3)})?`).join('|')})`.toLowerCase()

function indexIn(names: readonly string[], word: string): number {
  return names.findIndex((name) => name.toLowerCase().startsWith(word))
}

/** Unix time, or undefined if the text is not a date. */
export function parseDate(text: string, nowMs: number, zone: Zone = utc): number | undefined {
  if (/^@-?\d{1,12}(\.\d+)?$/.test(text)) return Number(text.slice(1)) * 1000
  const now = new Date(nowMs + zone.offsetMinutes * 60_000)
  let [year, monthIndex, day] = [now.getUTCFullYear(), now.getUTCMonth(), now.getUTCDate()]
  let { offsetMinutes } = zone
  let timeMs: number | undefined
  let wantedDay: readonly [index: number, ordinal: number] | undefined
  let [hasDate, isValid, addedMonths, addedMs] = [false, true, 0, 0]
  const setDate = (newYear: string | undefined, newMonth: number, newDay: string | undefined): void => {
    ;[year, monthIndex, day, hasDate] = [newYear ? Number(newYear) : year, newMonth, Number(newDay), true]
  }
  const items: readonly (readonly [string, (...groups: (string | undefined)[]) => unknown])[] = [
    [String.raw`(\d{4})[-/](\d\d?)[-/](\d\d?)t?`, (y, m, d) => setDate(y, Number(m) - 1, d)],
    [String.raw`(\d\d?)/(\d\d?)/(\d{4})`, (m, d, y) => setDate(y, Number(m) - 1, d)],
    [String.raw`(\d{4})(\d\d)(\d\d)(?!\d| *[a-z])`, (y, m, d) => setDate(y, Number(m) - 1, d)],
    [String.raw`${month}\.? +(\d\d?)\b(?:,? +(\d{4}))?`, (m = '', d, y) => setDate(y, indexIn(monthNames, m), d)],
    [String.raw`(\d\d?)[- ]+${month}\b(?:[- ]+(\d{4}))?`, (d, m = '', y) => setDate(y, indexIn(monthNames, m), d)],
    [
      String.raw`(\d\d?)(?=:| *[ap]m)(?::(\d\d))?(?::(\d\d(?:\.\d+)?))? *([ap]m)?(?:([-+])(\d\d):?(\d\d)?\b)?`,
      (h, m = '0', s = '0', half, sign, zoneHours, zoneMinutes = '0') => {
        const hour = half ? (Number(h) % 12) + (half === 'pm' ? 12 : 0) : Number(h)
        isValid &&= hour < 24 && Number(m) < 60 && Number(s) < 61
        timeMs = ((hour * 60 + Number(m)) * 60 + Number(s)) * 1000
        if (sign) offsetMinutes = (Number(zoneHours) * 60 + Number(zoneMinutes)) * (sign === '-' ? -1 : 1)
      },
    ],
    [
      String.raw`([-+]? *\d+|last|this|next)? *(year|month|fortnight|week|day|hour|minute|min|second|sec)s?\b( +ago)?`,
      (amount = '1', unit = '', ago) => {
        const count = (ordinals[amount] ?? Number(amount.replaceAll(' ', ''))) * (ago ? -1 : 1)
        if (unit === 'year' || unit === 'month') addedMonths += count * (unit === 'year' ? 12 : 1)
        else addedMs += count * (unitMs[unit] ?? 0)
      },
    ],
    [
      String.raw`(?:(last|this|next) +)?${weekday}\b,?`,
      (ordinal = 'this', name = '') => (wantedDay = [indexIn(dayNames, name), ordinals[ordinal] ?? 0]),
    ],
    ['(now|today|yesterday|tomorrow)', (word) => (addedMs += { yesterday: -864e5, tomorrow: 864e5 }[word ?? ''] ?? 0)],
    [String.raw`(?:utc|gmt|z)\b`, () => (offsetMinutes = 0)],
    [String.raw`(\d{4})\b`, (y) => (hasDate ? (year = Number(y)) : (isValid = false))],
  ]
  for (let rest = text.toLowerCase().trim(); rest !== ''; ) {
    const before = rest
    for (const [pattern, apply] of items) {
      const match = new RegExp(`^${pattern}`).exec(rest)
      if (!match) continue
      apply(...match.slice(1))
      rest = rest.slice(match[0].length).trimStart()
      break
    }
    if (rest === before) return undefined
  }
  const date = new Date(Date.UTC(year, monthIndex, day))
  if (!isValid || date.getUTCMonth() !== monthIndex) return undefined
  if (wantedDay && !hasDate) {
    const [index, ordinal] = wantedDay
    const ahead = (index - date.getUTCDay() + 7) % 7
    day += ordinal < 0 ? ahead - 7 : ordinal > 0 ? ahead || 7 : ahead
  }
  timeMs ??= hasDate || wantedDay || text.trim() === '' ? 0 : now.getTime() % 86_400_000
  const unixMs = Date.UTC(year, monthIndex + addedMonths, day) + timeMs + addedMs - offsetMinutes * 60_000
  return Math.abs(unixMs) < 8e15 ? unixMs : undefined
}
