// top, in the formats of procps and BusyBox. Load averages, priorities and shared memory are not tracked, and are left out.
import type { ProcessInfo } from '#workers/simulation/host.ts'
import { commandName } from '#workers/simulation/process-table.ts'
import { type Commands, choose } from '../../admin/command.ts'
import { table } from '../../admin/format.ts'
import { minutesAndSeconds, processUsage, type Usage } from '../../admin/process-usage.ts'
import { userName } from '../../users/accounts.ts'
import { type Context, tool } from '../context.ts'

/** `cores` is the CPU use since the previous frame. */
type Row = ProcessInfo & Usage & { readonly cores: number; readonly state: string }
/** `busyPercent` is of all the machine's cores. */
type Frame = { readonly rows: readonly Row[]; readonly busyPercent: number }

const firstSampleMs = 200
/** With its header, a frame fits a terminal of 24 lines. */
const screenRows = 16
const sortKeys: Readonly<Record<string, (row: Row) => number>> = {
  '%CPU': ({ cores }) => cores,
  '%MEM': ({ bytes }) => bytes,
  PID: ({ pid }) => pid,
  RES: ({ bytes }) => bytes,
  'TIME+': ({ cpuMs }) => cpuMs,
}

function memoryKib({ fs }: Context): Record<'total' | 'free' | 'available' | 'swap', number> {
  const [total = 0, free = 0, available = 0, swap = 0] = (fs.readFile('/proc/meminfo').match(/\d+/g) ?? []).map(Number)
  return { total, free, available, swap }
}

const commandLine = ({ argv }: Row): string => argv.join(' ').replaceAll('\n', ' ')

function procpsLines(io: Context, { rows, busyPercent }: Frame, maxRows: number): string[] {
  const { clock, machine } = io.host
  const { total, free, available, swap } = memoryKib(io)
  const mib = (kib: number): string => (kib / 1024).toFixed(1).padStart(8)
  const tasks = (state: string): string => `${rows.filter((row) => row.state === state).length}`.padStart(3)
  const cells = (row: Row): string[] => [
    `${row.pid}`,
    userName(io.fs, row.uid),
    `${Math.ceil(row.bytes / 1024)}`,
    row.state,
    (100 * row.cores).toFixed(1),
    ((100 * row.bytes) / machine.memoryBytes).toFixed(1),
    `${minutesAndSeconds(row.cpuMs)}.${`${Math.floor(row.cpuMs / 10) % 100}`.padStart(2, '0')}`,
    io.options.has('c') ? commandLine(row) : commandName(row),
  ]
  return [
    `top - ${clock.timestamp().slice(11, 19)} up ${Math.floor((clock.nowMs() - machine.bootedAtMs) / 60_000)} min`,
    `Tasks: ${`${rows.length}`.padStart(3)} total, ${tasks('R')} running, ${tasks('S')} sleeping, ${tasks('T')} stopped`,
    `%Cpu(s):${busyPercent.toFixed(1).padStart(5)} us,${(100 - busyPercent).toFixed(1).padStart(5)} id`,
    `MiB Mem : ${mib(total)} total, ${mib(free)} free, ${mib(total - available)} used`,
    `MiB Swap: ${mib(swap)} total, ${mib(swap)} free, ${mib(0)} used. ${mib(available)} avail Mem`,
    '',
    ...table(
      [['PID', 'USER', 'RES', 'S', '%CPU', '%MEM', 'TIME+', 'COMMAND'], ...rows.slice(0, maxRows).map(cells)],
      [-7, 8, -7, 1, -5, -5, -9],
    ),
  ]
}

/** BusyBox shows a process's share of all cores. */
function busyboxLines(io: Context, { rows, busyPercent }: Frame, maxRows: number): string[] {
  const { machine } = io.host
  const { total, free } = memoryKib(io)
  const percent = (value: number): string => `${Math.round(value)}%`.padStart(4)
  const cells = (row: Row): string[] => [
    `${row.pid}`,
    `${row.ppid}`,
    userName(io.fs, row.uid),
    row.state,
    row.bytes < 1e5 * 1024 ? `${Math.ceil(row.bytes / 1024)}` : `${Math.floor(row.bytes / 2 ** 20)}m`,
    percent((100 * row.bytes) / machine.memoryBytes),
    percent((100_000 * row.cores) / machine.cpuMillis),
    commandLine(row),
  ]
  return [
    `Mem: ${total - free}K used, ${free}K free`,
    `CPU: ${percent(busyPercent)} usr ${percent(100 - busyPercent)} idle`,
    ...table(
      [['PID', 'PPID', 'USER', 'STAT', 'VSZ', '%VSZ', '%CPU', 'COMMAND'], ...rows.slice(0, maxRows).map(cells)],
      [-5, -5, 8, 4, -5, -4, -4],
    ),
  ]
}

/** Measures for `ms`. */
async function sample(io: Context, ms: number): Promise<Frame> {
  const { host } = io
  const before = processUsage(host)
  await io.sleep(ms)
  const after = processUsage(host)
  const coresOf = (process: ProcessInfo['process']): number =>
    Math.max(0, (after.get(process)?.cpuMs ?? 0) - (before.get(process)?.cpuMs ?? 0)) / ms
  const busyCores = [...after.keys()].reduce((sum, process) => sum + coresOf(process), 0)
  const rows = host.processes.list().map((info): Row => {
    const cores = coresOf(info.process)
    const state = info.process?.isStopped ? 'T' : info.pid === host.pid || cores >= 0.5 ? 'R' : 'S'
    return { ...info, cpuMs: 0, bytes: 0, ...after.get(info.process), cores, state }
  })
  return { rows, busyPercent: Math.min(100, (100_000 * busyCores) / host.machine.cpuMillis) }
}

const top = tool(
  { flags: 'b|batch c n|iterations= d|delay= p|pid= o|sort-override=', unsupported: '1 H i m u= w=?' },
  async (io) => {
    const { host, options } = io
    const isBatch = options.has('b')
    const iterations = io.count('n', Infinity, 'iterations argument')
    const delayMs = Number(options.get('d') ?? (io.isBusybox ? 5 : 3)) * 1000
    if (!(delayMs >= 0 && Number.isFinite(delayMs))) throw io.failure(`bad delay interval '${options.get('d')}'`)
    const key = choose('top', sortKeys, (options.get('o') ?? '%CPU').replace(/^\+/, ''))
    const pids = options.all('p').flatMap((list) => list.split(','))
    // The terminal sends whole lines, so a key takes effect with Enter.
    if (!isBatch) host.stdio.onStdin((text) => void (text?.includes('q') && host.exit(0)))
    for (let done = 0; done < iterations; done++) {
      const frame = await sample(io, Math.max(firstSampleMs, done === 0 ? 0 : delayMs))
      const rows = frame.rows
        .filter(({ pid }) => pids.length === 0 || pids.includes(`${pid}`))
        .sort((a, b) => key(b) - key(a))
      const lines = (io.isBusybox ? busyboxLines : procpsLines)(io, { ...frame, rows }, isBatch ? Infinity : screenRows)
      io.print(`${isBatch ? (done > 0 ? '\n' : '') : '\x1b[H\x1b[2J'}${lines.join('\n')}`)
      if (!isBatch && iterations === Infinity) io.print('Press Ctrl-C to quit.')
    }
  },
)

export const commands: Commands = { top }
