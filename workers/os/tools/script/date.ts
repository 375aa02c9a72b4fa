// date: prints, converts and sets the time.
import type { Commands } from '../../admin/command.ts'
import { tool } from '../context.ts'
import { parseDate } from '../format/parse-date.ts'
import { defaultDateFormat, strftime, utc, type Zone } from '../format/strftime.ts'

const precisions = { date: '', hours: '%H%:z', minutes: '%H:%M%:z', seconds: '%T%:z', ns: '%T.%N%:z' }

/** Like glibc without tzdata: only the POSIX form, such as `KST-9`, has an offset. */
function zoneOf(variable = ''): Zone {
  const [, name, sign, hours = 0, minutes = 0] = /^([A-Za-z]{3,})(?:([-+]?)(\d\d?)(?::(\d\d))?)?/.exec(variable) ?? []
  if (name === undefined || name === 'Etc') return utc
  return { name, offsetMinutes: (Number(hours) * 60 + Number(minutes)) * (sign === '-' ? 1 : -1) }
}

const date = tool(
  {
    usage: '[+FORMAT]',
    flags: 'd|date= s|set= r|reference= u|utc|universal I|iso-8601=? R|rfc-email|rfc-2822 rfc-3339=',
  },
  (io) => {
    const { host, options, operands } = io
    io.expectOperands(0, 1)
    const zone = options.has('u') ? utc : zoneOf(host.env['TZ'])
    const [operand] = operands
    if (operand !== undefined && !operand.startsWith('+')) throw io.failure(`invalid date '${operand}'`)
    const [text, reference] = [options.get('s') ?? options.get('d'), options.get('r')]
    const nowMs =
      reference === undefined ? host.clock.unixMs() : io.must(reference, () => io.fs.stat(reference).mtimeMs)
    const unixMs = text === undefined ? nowMs : parseDate(text, nowMs, zone)
    if (unixMs === undefined) throw io.failure(`invalid date '${text}'`)
    if (options.has('s')) io.try('cannot set date', () => host.kernel.setTime(unixMs))
    let format = operand?.slice(1) ?? (options.has('R') ? '%a, %d %b %Y %T %z' : defaultDateFormat)
    const precision = options.get('I') ?? options.get('rfc-3339')
    if (precision !== undefined) {
      const time = Object.entries(precisions).find(([name]) => name.startsWith(precision))?.[1]
      if (time === undefined) throw io.usageFailure(`invalid argument '${precision}' for the precision`)
      format = time === '' ? '%F' : options.has('I') ? `%FT${time.replace('.', ',')}` : `%F ${time}`
    }
    io.print(strftime(format, unixMs, zone))
  },
)

export const commands: Commands = { date }
