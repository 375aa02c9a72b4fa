// Programs that run another one: env, nohup, time, timeout and watch.
import { parseSignal } from '#workers/simulation/signals.ts'
import { type Commands, execute } from '../../admin/command.ts'
import { ErrnoError } from '../../fs/errno.ts'
import { type Context, tool } from '../context.ts'
import { defaultDateFormat, strftime } from '../format/strftime.ts'
import { parseDuration } from '../format/units.ts'
import { type Child, startChild, startFailure } from './child.ts'

const env = tool(
  {
    usage: '[NAME=VALUE]... [COMMAND [ARG]...]',
    flags: 'i|ignore-environment 0|null u|unset= C|chdir=',
    stopAtOperand: true,
    failureCode: 125,
    rewrite: ([first, ...rest]) => {
      if (first === undefined) return []
      // A `#!` line passes all its words as one argument.
      return [
        ...(first.startsWith('-S') ? (first.slice(2).match(/\S+/g) ?? []) : [first === '-' ? '-i' : first]),
        ...rest,
      ]
    },
  },
  (io) => {
    const { host, options } = io
    const variables = new Map(options.has('i') ? [] : Object.entries(host.env))
    for (const name of options.all('u')) variables.delete(name)
    const argv = [...io.operands]
    for (let word = argv[0]; word?.includes('='); word = argv[0]) {
      variables.set(word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1))
      argv.shift()
    }
    if (argv.length === 0)
      return io.out([...variables].map((pair) => pair.join('=') + (options.has('0') ? '\0' : '\n')).join(''))
    const directory = options.get('C')
    const fs =
      directory === undefined
        ? io.fs
        : io.must(`cannot change directory to '${directory}'`, () => io.fs.chdir(directory))
    const what = `${io.isBusybox ? 'cannot execute ' : ''}'${argv[0]}'`
    return execute(host, argv, { env: Object.fromEntries(variables), fs }, (error) => startFailure(io, what, error))
  },
)

const printenv = tool({ usage: '[NAME]...', flags: '0|null', failureCode: 2 }, (io) => {
  const { env: variables } = io.host
  const found = io.operands.filter((name) => Object.hasOwn(variables, name))
  const lines =
    io.operands.length > 0
      ? found.map((name) => variables[name])
      : Object.entries(variables).map((pair) => pair.join('='))
  for (const line of lines) io.out(line + (io.options.has('0') ? '\0' : '\n'))
  return found.length < io.operands.length ? 1 : 0
})

function start(io: Context, argv: readonly string[], options: Parameters<typeof startChild>[2]): Child {
  const child = startChild(io, argv, options)
  if (child instanceof ErrnoError) throw startFailure(io, `failed to run command '${argv[0]}'`, child)
  return child
}

const nohup = tool({ usage: 'COMMAND [ARG]...', stopAtOperand: true, failureCode: 125 }, (io) => {
  const { host, fs } = io
  const { isTerminal, isOutputTerminal } = host.stdio
  io.expectOperands(1)
  host.onSignal('HUP', () => {})
  const append = (text: string): void =>
    void io.try('nohup.out', () => fs.writeFile('nohup.out', text, { append: true }))
  if (isOutputTerminal) {
    io.must("failed to open 'nohup.out'", () => fs.writeFile('nohup.out', '', { append: true, mode: 0o600 }))
    io.warn(`${isTerminal ? 'ignoring input and ' : ''}appending output to 'nohup.out'`, 0)
  }
  const output = isOutputTerminal && { stdout: append, stderr: append }
  return start(io, io.operands, { sharesInput: !isTerminal, ...output }).wait()
})

/** BusyBox's applet. Programs take no CPU time here, so only the elapsed time varies. */
const time = tool({ usage: '[-p] PROG ARGS', flags: 'p', stopAtOperand: true }, async (io) => {
  const { clock } = io.host
  io.expectOperands(1)
  const startMs = clock.nowMs()
  const code = await start(io, io.operands, { sharesInput: true }).wait()
  const seconds = Math.floor((clock.nowMs() - startMs) / 10 + 1e-6) / 100
  const minutes = Math.floor(seconds / 60)
  const elapsed =
    minutes < 60
      ? `${minutes}m ${(seconds % 60).toFixed(2)}s`
      : `${Math.floor(minutes / 60)}h ${minutes % 60}m ${String(Math.floor(seconds % 60)).padStart(2, '0')}s`
  if (code !== 0) io.err(`Command exited with non-zero status ${code}\n`)
  io.err(
    io.options.has('p')
      ? `real ${seconds.toFixed(2)}\nuser 0.00\nsys 0.00\n`
      : `real\t${elapsed}\nuser\t0m 0.00s\nsys\t0m 0.00s\n`,
  )
  return code
})

const timeout = tool(
  {
    usage: 'DURATION COMMAND [ARG]...',
    flags: 's|signal= k|kill-after= preserve-status v|verbose',
    harmless: 'foreground',
    stopAtOperand: true,
    failureCode: 125,
  },
  async (io) => {
    const { host, options } = io
    io.expectOperands(2)
    const [limit = '', ...argv] = io.operands
    const [limitMs = 0, killMs = 0] = [limit, options.get('k') ?? '0'].map((text) => {
      const ms = parseDuration(text)
      if (ms === undefined) throw io.usageFailure(`invalid time interval '${text}'`)
      return Number.isFinite(ms) ? ms : 0
    })
    const signal = parseSignal(options.get('s') ?? 'TERM')
    if (signal === undefined) throw io.usageFailure(`'${options.get('s')}': invalid signal`)
    const child = start(io, argv, { sharesInput: true })
    let hasExpired = false
    const send = (name: string) => (): void => {
      hasExpired = true
      if (options.has('v')) io.warn(`sending signal ${name} to command '${argv[0]}'`, 0)
      child.process.signal(name)
    }
    // The extra millisecond lets a command with the same time limit of its own finish first.
    if (limitMs > 0) host.clock.after(limitMs + 1, send(signal))
    if (limitMs > 0 && killMs > 0) host.clock.after(limitMs + 1 + killMs, send('KILL'))
    for (const name of ['TERM', 'INT', 'HUP']) host.onSignal(name, () => child.process.signal(name))
    const code = await child.wait()
    return hasExpired && code !== 137 && !options.has('preserve-status') && !io.isBusybox ? 124 : code
  },
)

const watch = tool(
  {
    usage: 'COMMAND',
    flags: 'n|interval= t|no-title x|exec g|chgexit e|errexit d|differences=?',
    harmless: 'c|color p|precise',
    stopAtOperand: true,
  },
  async (io) => {
    const { host, options } = io
    io.expectOperands(1)
    const given = parseDuration(options.get('n') ?? '2')
    if (given === undefined || !Number.isFinite(given))
      throw io.failure(`failed to parse argument: '${options.get('n')}'`)
    const intervalMs = Math.max(100, given)
    const line = io.operands.join(' ')
    for (let previous: string | undefined; ; ) {
      let screen = ''
      const collect = (text: string): void => void (screen += text)
      const argv = options.has('x') ? io.operands : ['sh', '-c', line]
      const code = await start(io, argv, { stdout: collect, stderr: collect }).wait()
      const now = strftime(defaultDateFormat, host.clock.unixMs())
      const title = `Every ${(intervalMs / 1000).toFixed(1)}s: ${line}    ${host.hostname}: ${now}\n\n`
      io.out(`\x1b[H\x1b[2J${options.has('t') ? '' : title}${options.has('d') ? highlight(screen, previous) : screen}`)
      if (options.has('e') && code !== 0) return 8
      if (options.has('g') && screen !== (previous ?? screen)) return 0
      previous = screen
      await io.sleep(intervalMs)
    }
  },
)

/** Shows the changed characters in reverse video. */
function highlight(screen: string, previous = screen): string {
  const before = previous.split('\n')
  const mark = (line: string, row: number): string =>
    line.replace(/./gu, (char, at: number) => (before[row]?.startsWith(char, at) ? char : `\x1b[7m${char}\x1b[0m`))
  return screen.split('\n').map(mark).join('\n').replaceAll('\x1b[0m\x1b[7m', '')
}

export const commands: Commands = { env, nohup, printenv, time, timeout, watch }
