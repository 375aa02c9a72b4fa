// ps, in the formats of procps and BusyBox.
import type { ProcessInfo } from '../../simulation/host.ts'
import { commandName } from '../../simulation/process-table.ts'
import { userName } from '../users/accounts.ts'
import { type Commands, choose, command, type Invocation, isBusybox } from './command.ts'
import { table } from './format.ts'
import { minutesAndSeconds, processUsage } from './process-usage.ts'

type Row = ProcessInfo & { readonly indent?: string }
type Column = readonly [title: string, width: number, value: (row: Row) => string | number]

function columnsOf({ host, fs }: Invocation): Readonly<Record<string, Column>> {
  const ageMs = ({ process }: Row) => host.clock.nowMs() - (process?.startedAtMs ?? host.machine.bootedAtMs)
  const usage = processUsage(host)
  const bytes = ({ process }: Row) => usage.get(process)?.bytes ?? 0
  const cpuMs = ({ process }: Row) => usage.get(process)?.cpuMs ?? 0
  const cpuPercent = (row: Row) => (100 * cpuMs(row)) / Math.max(1, ageMs(row))
  const args = ({ argv, indent = '' }: Row) => indent + argv.join(' ').replaceAll('\n', ' ')
  const cpu: Column = ['%CPU', -4, (row) => cpuPercent(row).toFixed(1)]
  const memory: Column = ['%MEM', -4, (row) => ((bytes(row) / host.machine.memoryBytes) * 100).toFixed(1)]
  const state = (row: Row) => (row.process?.isStopped ? 'T' : row.pid === host.pid || cpuPercent(row) >= 50 ? 'R' : 'S')
  const isSmall = isBusybox(fs)
  return {
    pid: ['PID', isSmall ? -5 : -7, ({ pid }) => pid],
    ppid: ['PPID', isSmall ? -5 : -7, ({ ppid }) => ppid],
    uid: ['UID', -5, ({ uid }) => uid],
    user: ['USER', 8, ({ uid }) => userName(fs, uid)],
    comm: ['COMMAND', 15, (row) => (row.indent ?? '') + commandName(row)],
    args: ['COMMAND', 0, args],
    command: ['COMMAND', 0, args],
    cmd: ['CMD', 0, args],
    stat: ['STAT', 4, state],
    s: ['S', 1, state],
    state: ['S', 1, state],
    // No process here changes its priority or sleeps in a named kernel function. 4: it has used superuser privileges.
    f: ['F', 1, ({ uid }) => (uid === 0 ? 4 : 0)],
    pri: ['PRI', -3, () => 19],
    opri: ['PRI', -3, () => 80],
    ni: ['NI', -3, () => 0],
    nice: ['NI', -3, () => 0],
    addr: ['ADDR', 4, () => '-'],
    wchan: ['WCHAN', 6, () => '-'],
    sz: ['SZ', -5, (row) => Math.ceil(bytes(row) / 4096)],
    tty: ['TTY', 8, ({ process }) => (process?.options.isTerminal ? 'pts/0' : '?')],
    stime: ['STIME', 5, (row) => new Date(host.clock.unixMs() - ageMs(row)).toISOString().slice(11, 16)],
    etimes: ['ELAPSED', -7, (row) => Math.floor(ageMs(row) / 1000)],
    etime: [
      'ELAPSED',
      -11,
      (row) =>
        `${Math.floor(ageMs(row) / 86_400_000)}-${new Date(ageMs(row)).toISOString().slice(11, 19)}`.replace(
          /^0-(00:)?/,
          '',
        ),
    ],
    time: [
      'TIME',
      -5,
      (row) => (isSmall ? minutesAndSeconds(cpuMs(row)) : new Date(cpuMs(row)).toISOString().slice(11, 19)),
    ],
    bsdtime: ['TIME', -6, (row) => minutesAndSeconds(cpuMs(row))],
    c: ['C', -2, (row) => Math.min(99, Math.floor(cpuPercent(row)))],
    rss: ['RSS', -5, (row) => Math.ceil(bytes(row) / 1024)],
    vsz: ['VSZ', -6, (row) => Math.ceil(bytes(row) / 1024)],
    '%cpu': cpu,
    pcpu: cpu,
    '%mem': memory,
    pmem: memory,
  }
}

const bsdOptions: Readonly<Record<string, string>> = {
  a: '--bsd',
  x: '--bsd',
  u: '--user-format',
  f: '--forest',
  h: '--no-headers',
  w: '-w',
  o: '-o',
  p: '-p',
}

/** Translates BSD options (`aux`, and `-aux` as procps does). */
function rewrite(args: readonly string[]): string[] {
  return args.flatMap((arg, at) => {
    if (/^(-?[a-z]*[opC]|-[a-z]*u|-U|--(sort|p?pid|user|format))$/.test(args[at - 1] ?? '')) return arg
    if (/^\d+$/.test(arg)) return ['-p', arg]
    return /^([axufhwop]+|-[aufw]*x[aufwo]*)$/.test(arg)
      ? [...arg.replace('-', '')].map((letter) => bsdOptions[letter] ?? '')
      : arg
  })
}

function select({ host, fs, options }: Invocation): Row[] {
  const all = host.processes.list()
  if (options.has('e', 'bsd') || (isBusybox(fs) && !options.has('p'))) return all
  const lists = (option: string, ...values: unknown[]) =>
    options.all(option).some((list) => values.some((value) => list.split(/[,\s]/).includes(`${value}`)))
  if (options.has('p', 'ppid', 'C', 'u'))
    return all.filter(
      (one) =>
        lists('p', one.pid) ||
        lists('ppid', one.ppid) ||
        lists('C', commandName(one), one.argv[0]) ||
        lists('u', one.uid, userName(fs, one.uid)),
    )
  const session = new Set([host.ppid])
  return all.filter(({ pid, ppid }) => (session.has(pid) || session.has(ppid)) && session.add(pid))
}

function asTree(rows: readonly Row[], indentOf: (depth: number) => string): Row[] {
  const below = (row: Row, depth: number): Row[] => [
    { ...row, indent: indentOf(depth) },
    ...rows.filter(({ ppid, pid }) => ppid === row.pid && pid !== ppid).flatMap((child) => below(child, depth + 1)),
  ]
  return rows.filter(({ ppid }) => !rows.some(({ pid }) => pid === ppid)).flatMap((row) => below(row, 0))
}

function formatOf({ fs, options }: Invocation): string {
  if (options.has('o')) return options.all('o').join(',')
  if (isBusybox(fs)) return 'pid,user,time,args'
  if (options.has('user-format')) return 'user,pid,%cpu,%mem,vsz,rss,tty,stat,stime=START,bsdtime,args'
  if (options.has('l'))
    return options.has('f')
      ? 'f,s,user=UID,pid,ppid,c,opri,ni,addr,sz,wchan,stime,tty,time,cmd'
      : 'f,s,uid,pid,ppid,c,opri,ni,addr,sz,wchan,tty,time,comm=CMD'
  if (options.has('f')) return 'user=UID,pid,ppid,c,stime,tty,time,cmd'
  return options.has('bsd') ? 'pid,tty,stat,bsdtime,args' : 'pid,tty,time,comm=CMD'
}

const ps = command(
  {
    flags: 'e|A|a f l H p|pid= ppid= C= u|U|user= o|format= sort= forest no-headers|no-heading bsd user-format',
    harmless: 'w',
    rewrite,
  },
  (invocation) => {
    const { fs, options, print } = invocation
    const known = columnsOf(invocation)
    const columns = formatOf(invocation)
      .split(/[, ]+/)
      .map((entry) => {
        const [name = '', title] = entry.split('=')
        const [usual, width, value] = choose('ps', known, name)
        return { title: title ?? usual, width, value }
      })
    let rows = select(invocation)
    for (const key of options.get('sort')?.split(',').reverse() ?? []) {
      const [, , value] = choose('ps', known, key.replace(/^[-+]/, ''))
      const order = (a: string | number, b: string | number) => Number(a) - Number(b) || Number(a > b) - Number(a < b)
      rows = rows.toSorted((a, b) => order(value(a), value(b)) * (key.startsWith('-') ? -1 : 1))
    }
    if (options.has('H')) rows = asTree(rows, (depth) => '  '.repeat(depth))
    if (options.has('forest')) rows = asTree(rows, (depth) => (depth > 0 ? `${'    '.repeat(depth - 1)} \\_ ` : ''))
    // BusyBox aligns every title to the left.
    const titles = columns.map(({ title, width }) => (isBusybox(fs) ? title.padEnd(Math.abs(width)) : title))
    const lines = table(
      [titles, ...rows.map((row) => columns.map(({ value }) => `${value(row)}`))],
      columns.map(({ width }) => width),
    )
    print(...lines.slice(Number(options.has('no-headers') || lines[0] === '')))
    return Number(rows.length === 0)
  },
)

export const commands: Commands = { ps }
