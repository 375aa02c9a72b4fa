// Times in UTC, formatted with Go's layouts.
import { formatTime } from '../../apimachinery/time.ts'

const months = 'January February March April May June July August September October November December'.split(' ')
const days = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ')

export const layouts = {
  ansic: 'Mon Jan _2 15:04:05 2006',
  /** Time.String. */
  plain: '2006-01-02 15:04:05.999999999 -0700 MST',
  rfc3339Nano: '2006-01-02T15:04:05.999999999Z07:00',
} as const

export function formatGoTime(unixMs: number, layout: string): string {
  const [year = '', month = '', day = '', hour = '', minute = '', second = ''] = formatTime(unixMs).split(/\D/)
  const monthName = months[Number(month) - 1] ?? ''
  const dayName = days[new Date(unixMs).getUTCDay()] ?? ''
  const hour12 = String(Number(hour) % 12 || 12)
  const short = (text: string): string => String(Number(text))
  const fields: Readonly<Record<string, string>> = {
    ...{ January: monthName, Jan: monthName.slice(0, 3), Monday: dayName, Mon: dayName.slice(0, 3) },
    ...{
      2006: year,
      '06': year.slice(2),
      '01': month,
      1: short(month),
      '02': day,
      _2: short(day).padStart(2),
      2: short(day),
    },
    ...{
      15: hour,
      '03': hour12.padStart(2, '0'),
      3: hour12,
      '04': minute,
      4: short(minute),
      '05': second,
      5: short(second),
    },
    ...{
      PM: Number(hour) < 12 ? 'AM' : 'PM',
      MST: 'UTC',
      'Z07:00': 'Z',
      Z0700: 'Z',
      '-07:00': '+00:00',
      '-0700': '+0000',
    },
  }
  const fraction = `.${String(Math.floor(unixMs % 1000)).padStart(3, '0')}000000`
  return layout.replace(
    /Jan(?:uary)?|Mon(?:day)?|MST|PM|2006|[Z-]07:?00|\.(?:0+|9+)(?!\d)|15|0[1-6]|_2(?!006)|[1-5]/g,
    (token) => {
      if (token.startsWith('.0')) return fraction.slice(0, token.length)
      return token.startsWith('.') ? fraction.slice(0, token.length).replace(/\.?0*$/, '') : (fields[token] ?? token)
    },
  )
}
