// ps, pgrep and pidof: what runs on a machine. How much time and memory each process takes is not told: columns for that hold 0.
import type { Host, Program, RunningProgram } from '../../simulation/host.ts'
import { epochMs } from '../../simulation/process-host.ts'

type Shown = { readonly pid: number; readonly name: string; readonly command: string; readonly startedAtMs: number }

function processesOf({ kernel, machine }: Host): readonly Shown[] {
  const all = [...kernel.machine.processes].map(shownOf).sort((a, b) => a.pid - b.pid)
  return [{ pid: 1, name: 'systemd', command: '/sbin/init', startedAtMs: machine.bootedAtMs }, ...all]
}

function shownOf({ pid, name, startedAtMs, options, container }: RunningProgram): Shown {
  const { args = [], calledAs = container === undefined ? `/usr/bin/${name}` : name } = options
  // Such a script runs what follows it in its own place.
  const words = /docker-entrypoint\.sh$/.test(calledAs) && args.length > 0 ? args : [calledAs, ...args]
  const [first = ''] = words
  return { pid, name: first.slice(first.lastIndexOf('/') + 1), command: words.join(' '), startedAtMs }
}

/** `ps`, `ps aux`, `ps -ef`, with `-p PID` and `-C NAME`. */
export const ps: Program = async (host) => {
  const { args, stdio } = host
  const valueAfter = (option: string) => args[args.indexOf(option) + 1] ?? ''
  const isOption = (arg: string, index: number) =>
    !/^-[pC]$/.test(args[index - 1] ?? '') && !/^(-[pC]|--sort\b.*)$/.test(arg)
  const letters = args.filter(isOption).join('').replaceAll('-', '')
  if (!/^[auxefwAH]*$/.test(letters)) {
    stdio.stderr(`ps: ${args.join(' ')}: not simulated: aux, -ef, -p PID and -C NAME are\n`)
    return 1
  }
  const shown = processesOf(host).filter(
    ({ pid, name }) =>
      (!args.includes('-p') || valueAfter('-p').split(',').includes(`${pid}`)) &&
      (!args.includes('-C') || valueAfter('-C') === name),
  )
  const isAll = /[axeA]/.test(letters) || args.includes('-p') || args.includes('-C')
  const rows = isAll ? shown : shown.filter(({ name }) => name === 'bash' || name === 'ps')
  stdio.stdout(
    /[ux]/.test(letters) ? userTable(host, rows) : letters.includes('f') ? fullTable(host, rows) : table(rows),
  )
  return rows.length === 0 ? 1 : 0
}

function table(rows: readonly Shown[]): string {
  const lines = rows.map(({ pid, name }) => `${`${pid}`.padStart(7)} ?        00:00:00 ${name}\n`)
  return `    PID TTY          TIME CMD\n${lines.join('')}`
}

function userTable(host: Host, rows: readonly Shown[]): string {
  const lines = rows.map(
    ({ pid, command, startedAtMs }) =>
      `root     ${`${pid}`.padStart(7)}  0.0  0.0      0     0 ?        Ssl  ${startText(host, startedAtMs)}   0:00 ${command}\n`,
  )
  return `USER         PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND\n${lines.join('')}`
}

function fullTable(host: Host, rows: readonly Shown[]): string {
  const lines = rows.map(
    ({ pid, command, startedAtMs }) =>
      `root     ${`${pid}`.padStart(7)} ${(pid === 1 ? '0' : '1').padStart(7)}  0 ${startText(host, startedAtMs)} ?        00:00:00 ${command}\n`,
  )
  return `UID          PID    PPID  C STIME TTY          TIME CMD\n${lines.join('')}`
}

/** `09:05`, or `Jan01` of another day. */
function startText({ clock }: Host, startedAtMs: number): string {
  const [started, now] = [new Date(epochMs + startedAtMs), new Date(clock.unixMs())]
  if (started.toISOString().slice(0, 10) === now.toISOString().slice(0, 10)) return started.toISOString().slice(11, 16)
  const [, day = '', month = ''] = started.toUTCString().split(' ')
  return month + day
}

/** `pgrep [-f] [-a] PATTERN`. */
export const pgrep: Program = async (host) => {
  const letters = host.args.filter((arg) => arg.startsWith('-')).join('')
  const pattern = host.args.find((arg) => !arg.startsWith('-')) ?? ''
  const found = processesOf(host).filter(({ name, command }) =>
    (letters.includes('f') ? command : name).includes(pattern),
  )
  for (const { pid, name, command } of found)
    host.stdio.stdout(`${pid}${letters.includes('a') ? ` ${command}` : letters.includes('l') ? ` ${name}` : ''}\n`)
  return found.length === 0 ? 1 : 0
}

export const pidof: Program = async (host) => {
  const found = processesOf(host).filter(({ name }) => host.args.includes(name))
  if (found.length > 0)
    host.stdio.stdout(
      `${found
        .map(({ pid }) => pid)
        .reverse()
        .join(' ')}\n`,
    )
  return found.length === 0 ? 1 : 0
}
