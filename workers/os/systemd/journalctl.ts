// journalctl.
import { type Commands, choose, command, Failure, type Invocation } from '../admin/command.ts'
import { matchesWildcard } from '../admin/format.ts'
import { compilePattern } from '../admin/pattern.ts'
import { isInGroup } from '../fs/credentials.ts'
import { findGroup } from '../users/accounts.ts'
import type { Journal, JournalEntry } from './journal.ts'
import { systemdOf } from './systemd.ts'
import { parseTimeSpan, unitName } from './unit-file.ts'

const followMs = 200
const priorities = ['emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug']

function line(date: string, hostname: string, { identifier, pid, message }: JournalEntry): string {
  return `${date} ${hostname && `${hostname} `}${identifier}[${pid}]: ${message}`
}

/** `Jan 01 00:00:05 worker-1 kubelet[101]: …`. */
export function shortFormat(entry: JournalEntry, hostname: string): string {
  const [, day, month, , time] = new Date(entry.unixMs).toUTCString().split(' ')
  return line(`${month} ${day} ${time}`, hostname, entry)
}

const formats: Readonly<Record<string, typeof shortFormat>> = {
  short: shortFormat,
  'short-iso': (entry, hostname) => line(`${new Date(entry.unixMs).toISOString().slice(0, 19)}+00:00`, hostname, entry),
  cat: ({ message }) => message,
  json: (entry, hostname) =>
    JSON.stringify({
      __REALTIME_TIMESTAMP: `${Math.floor(entry.unixMs * 1000)}`,
      _HOSTNAME: hostname,
      _PID: `${entry.pid}`,
      _SYSTEMD_UNIT: entry.unit,
      PRIORITY: `${entry.priority}`,
      SYSLOG_IDENTIFIER: entry.identifier,
      MESSAGE: entry.message,
    }),
}

/** `10 min ago`, `-5m`, `today`, `2026-01-01 00:01:00` or `00:01`. */
function parseTimestamp(text: string, nowMs: number): number {
  const day = new Date(nowMs).toISOString().slice(0, 10)
  if (text === 'now') return nowMs
  if (text === 'today' || text === 'yesterday') return Date.parse(day) - (text === 'today' ? 0 : 86_400_000)
  const agoMs = /^-| ago$/.test(text) ? parseTimeSpan(text.replace(/^-| ago$/, '')) : undefined
  if (agoMs !== undefined) return nowMs - agoMs
  const [matched, date = day, time = '00:00'] = /^(\d{4}-\d\d-\d\d)?[ T]?(\d\d:\d\d(?::\d\d)?)?$/.exec(text) ?? []
  const unixMs = Date.parse(`${date}T${time}Z`)
  if (!matched || Number.isNaN(unixMs)) throw new Failure(`Failed to parse timestamp: ${text}`)
  return unixMs
}

async function filterOf(invocation: Invocation, journal: Journal): Promise<(entry: JournalEntry) => boolean> {
  const { host, options } = invocation
  const [sinceMs = 0, untilMs = Number.POSITIVE_INFINITY] = [options.get('S'), options.get('U')].map((text) =>
    text === undefined ? undefined : parseTimestamp(text, host.clock.unixMs()),
  )
  const level = options.get('p') ?? 'debug'
  const maxPriority = /^[0-7]$/.test(level) ? Number(level) : priorities.indexOf(level)
  if (maxPriority < 0) throw new Failure(`Unknown log level ${level}`)
  const offset = Number(options.get('b') ?? 0)
  const boot = offset > 0 ? offset : journal.boot + offset
  if (!(boot >= 1 && boot <= journal.boot))
    throw new Failure(`No journal boot entry found for the specified boot (${options.get('b')}).`)
  const pattern = options.get('g') ?? ''
  const matches = await compilePattern(invocation, pattern, pattern === pattern.toLowerCase())
  return (entry) =>
    (!options.has('u') || options.all('u').some((unit) => matchesWildcard(unitName(unit), entry.unit))) &&
    (!options.has('t') || options.all('t').includes(entry.identifier)) &&
    (!options.has('b') || entry.boot === boot) &&
    entry.unixMs >= sinceMs &&
    entry.unixMs <= untilMs &&
    entry.priority <= maxPriority &&
    matches(entry.message)
}

/** `-n` and `-b` take the next word only if it is a number. */
function rewrite(args: readonly string[]): string[] {
  const words: string[] = []
  for (const arg of args) {
    const last = words.at(-1) ?? ''
    if (/^(-[xefrlaq]*[nb]|--lines|--boot)$/.test(last) && /^(-?\d+|all)$/.test(arg))
      words[words.length - 1] = last + (last.startsWith('--') ? '=' : '') + arg
    else words.push(arg)
  }
  return words
}

const journalctl = command(
  {
    flags:
      'u|unit= t|identifier= n|lines=? b|boot=? S|since= U|until= p|priority= g|grep= o|output= f|follow r|reverse q|quiet no-hostname',
    harmless: 'x|catalog e|pager-end l|full a|all no-pager utc system',
    unsupported: 'k|dmesg list-boots disk-usage vacuum-size= vacuum-time=',
    rewrite,
  },
  async (invocation) => {
    const { host, fs, options, print, warn } = invocation
    const journal = systemdOf(host)?.journal
    if (!journal) throw new Failure('No journal files were found.')
    if (fs.credentials.uid !== 0 && !isInGroup(fs.credentials, findGroup(fs, 'adm')?.gid ?? 0))
      throw new Failure('No journal files were opened due to insufficient permissions.')
    const format = choose('journalctl', formats, options.get('o') ?? 'short')
    const lines = (options.get('n') ?? (options.has('f') ? '' : 'all')) || '10'
    if (!/^(\d+|all)$/.test(lines)) throw new Failure(`Failed to parse --lines='${lines}'`)
    const isWanted = await filterOf(invocation, journal)
    const hostname = options.has('no-hostname') ? '' : host.kernel.state.hostname
    const show = (entries: readonly JournalEntry[]) => print(...entries.map((entry) => format(entry, hostname)))
    const found = journal.entries.filter(isWanted)
    const shown = lines === 'all' ? found : found.slice(Math.max(0, found.length - Number(lines)))
    if (lines === 'all' && !options.has('q', 'S') && (journal.entries[0]?.sequence ?? 1) > 1)
      warn('Notice: journal has been rotated, output may be incomplete.', 0)
    if (shown.length === 0 && !options.has('f', 'q')) print('-- No entries --')
    show(options.has('r') ? shown.toReversed() : shown)
    while (options.has('f')) {
      const last = journal.entries.at(-1)?.sequence ?? 0
      await host.clock.sleep(followMs)
      show(journal.entries.filter((entry) => entry.sequence > last && isWanted(entry)))
    }
  },
)

export const commands: Commands = { journalctl }
