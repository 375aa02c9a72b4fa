// sleep, date, env, hostname, ps and their like.
import type { CommandScope, ShellCommand } from './command.ts'

/** Numbers with s, m, h and d; `infinity` never ends. */
export const sleep: ShellCommand = async (args, scope) => {
  let seconds = 0
  for (const arg of args) {
    const match = /^(\d*\.?\d+)([smhd]?)$/.exec(arg)
    if (arg === 'infinity' || arg === 'inf') seconds = Number.POSITIVE_INFINITY
    else if (match) seconds += Number(match[1]) * ({ '': 1, s: 1, m: 60, h: 3600, d: 86_400 }[match[2] ?? ''] ?? 1)
    else {
      scope.stderr(`sleep: invalid number '${arg}'\n`)
      return 1
    }
  }
  if (args.length === 0) {
    scope.stderr('sleep: missing operand\n')
    return 1
  }
  scope.host.chargeCpu(1)
  if (seconds === Number.POSITIVE_INFINITY) await scope.host.signal().wait()
  else await scope.host.clock.sleep(seconds * 1000)
  return 0
}

/** `date` and `date +FORMAT`, in UTC. */
export const date: ShellCommand = (args, scope) => {
  const format = args.find((arg) => arg.startsWith('+'))?.slice(1) ?? '%a %b %e %H:%M:%S UTC %Y'
  scope.stdout(`${formatDate(scope.host.clock.unixMs(), format)}\n`)
  return 0
}

function formatDate(unixMs: number, format: string): string {
  const iso = new Date(unixMs).toISOString()
  const weekdays = ['Thu', 'Fri', 'Sat', 'Sun', 'Mon', 'Tue', 'Wed']
  const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']
  const values: Readonly<Record<string, string>> = {
    Y: iso.slice(0, 4),
    m: iso.slice(5, 7),
    d: iso.slice(8, 10),
    e: String(Number(iso.slice(8, 10))).padStart(2),
    H: iso.slice(11, 13),
    M: iso.slice(14, 16),
    S: iso.slice(17, 19),
    N: `${iso.slice(20, 23)}000000`,
    F: iso.slice(0, 10),
    T: iso.slice(11, 19),
    D: `${iso.slice(5, 7)}/${iso.slice(8, 10)}/${iso.slice(2, 4)}`,
    s: `${Math.floor(unixMs / 1000)}`,
    a: weekdays[Math.floor(unixMs / 86_400_000) % 7] ?? '',
    b: months[Number(iso.slice(5, 7)) - 1] ?? '',
    Z: 'UTC',
    z: '+0000',
    n: '\n',
    '%': '%',
  }
  return format.replace(/%([YmdeHMSNFTDsabZzn%])/g, (whole, letter: string) => values[letter] ?? whole)
}

/** Prints the environment, or runs a command in it. */
export const env: ShellCommand = (args, scope) => {
  if (args.length > 0 && !args.every((arg) => arg.includes('=') || arg.startsWith('-'))) return runWith(args, scope)
  for (const [name, value] of Object.entries(scope.env)) scope.stdout(`${name}=${value}\n`)
  return 0
}

async function runWith(args: readonly string[], scope: CommandScope): Promise<number> {
  const start = args.findIndex((arg) => !arg.includes('=') && !arg.startsWith('-'))
  return run(args.slice(start), scope)
}

async function run(argv: readonly string[], scope: CommandScope): Promise<number> {
  const behaviour = scope.container.find(argv[0] ?? '')
  if (!behaviour) {
    scope.stderr(`env: can't execute '${argv[0]}': No such file or directory\n`)
    return 127
  }
  const { stdin, stdout, stderr, container, cwd, host } = scope
  const status = await behaviour(argv, { ...container, workingDir: cwd, streams: { stdin, stdout, stderr } })(host)
  return typeof status === 'number' ? status : 0
}

export const printenv: ShellCommand = (args, scope) => {
  if (args.length === 0) return env([], scope)
  for (const name of args) {
    if (!Object.hasOwn(scope.env, name)) return 1
    scope.stdout(`${scope.env[name]}\n`)
  }
  return 0
}

/** `timeout SECONDS COMMAND`. The command itself is not stopped: the waiting is. */
export const timeout: ShellCommand = async ([limit = '', ...argv], scope) => {
  const done = scope.host.signal()
  let status: number | undefined
  scope.host.spawn(async () => {
    status = await run(argv, scope)
    done.notify()
  })
  const timer = scope.host.clock.after(Number.parseFloat(limit) * 1000, () => done.notify())
  await done.wait()
  timer.cancel()
  return status ?? 143
}

const says =
  (text: (scope: CommandScope, args: readonly string[]) => string): ShellCommand =>
  (args, scope) => {
    scope.stdout(`${text(scope, args)}\n`)
    return 0
  }

export const hostname = says(({ host }, args) => {
  const name = host.hostname
  const domain = new RegExp(`^${host.address}\t[^.\t\n]+\\.(\\S+)`, 'm').exec(host.fs.tryRead('/etc/hosts') ?? '')?.[1]
  if (args.includes('-i') || args.includes('-I')) return host.address
  if (args.includes('-d')) return domain ?? ''
  if (args.includes('-s')) return name.replace(/\..*/, '')
  return domain !== undefined && !name.endsWith(domain) && /^(-f|--fqdn)$/.test(args[0] ?? '')
    ? `${name}.${domain}`
    : name
})

export const arch = says(() => 'x86_64')
export const uname = says(({ host }, args) =>
  args.includes('-a')
    ? `Linux ${host.hostname} 6.12.48-amd64 #1 SMP PREEMPT_DYNAMIC x86_64 GNU/Linux`
    : args.includes('-r')
      ? '6.12.48-amd64'
      : args.includes('-n')
        ? host.hostname
        : args.includes('-m')
          ? 'x86_64'
          : 'Linux',
)
export const pwd = says(({ cwd }) => cwd)

export const which: ShellCommand = (args, { container, stdout }) => {
  const missing = args.filter((name) => container.find(name) === undefined)
  for (const name of args) if (!missing.includes(name)) stdout(`/usr/bin/${name}\n`)
  return missing.length === 0 ? 0 : 1
}

export const succeed: ShellCommand = () => 0
export const fail: ShellCommand = () => 1

/** Keeps a processor busy; what it writes is thinned out to a line a second. */
export const yes: ShellCommand = async ([word = 'y'], scope) => {
  scope.host.chargeCpu(1000)
  for (;;) {
    scope.stdout(`${word}\n`)
    await scope.host.clock.sleep(1000)
  }
}
