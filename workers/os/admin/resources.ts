// free, nproc and uptime.
import { type Commands, command } from './command.ts'
import { humanSize } from './format.ts'

const free = command({ flags: 'b|bytes k|kibi m|mebi g|gibi h|human t|total' }, ({ fs, options, print }) => {
  const bytes = [...fs.readFile('/proc/meminfo').matchAll(/\d+/g)].map(([kibibytes]) => Number(kibibytes) * 1024)
  const [total = 0, unused = 0, available = 0, swap = 0] = bytes
  const scale = 1024 ** 'bkmg'.indexOf(options.last('b', 'k', 'm', 'g') ?? 'k')
  const show = (value: number) =>
    options.has('h') ? humanSize(value) + (value < 1024 ? 'B' : 'i') : `${Math.floor(value / scale)}`
  const row = (name: string, ...values: number[]) =>
    print(name.padEnd(8) + values.map((value) => show(value).padStart(12)).join(''))
  print('               total        used        free      shared  buff/cache   available')
  row('Mem:', total, total - available, unused, 0, 0, available)
  row('Swap:', swap, 0, swap)
  if (options.has('t')) row('Total:', total + swap, total - available, unused + swap)
})

const nproc = command({ harmless: 'all' }, ({ host, print }) => print(`${Math.ceil(host.machine.cpuMillis / 1000)}`))

/** Unlike procps, it shows no user count or load average: neither is tracked. */
const uptime = command({ flags: 'p|pretty s|since' }, ({ host: { clock, machine }, options, print }) => {
  const upMs = clock.nowMs() - machine.bootedAtMs
  if (options.has('s')) return print(new Date(clock.unixMs() - upMs).toISOString().slice(0, 19).replace('T', ' '))
  const [days, hours, minutes] = [
    Math.floor(upMs / 86_400_000),
    Math.floor(upMs / 3_600_000) % 24,
    Math.floor(upMs / 60_000) % 60,
  ]
  const count = (amount: number, unit: string) => (amount > 0 ? [`${amount} ${unit}${amount === 1 ? '' : 's'}`] : [])
  if (options.has('p'))
    return print(
      `up ${[...count(days, 'day'), ...count(hours, 'hour'), ...count(minutes, 'minute')].join(', ') || '0 minutes'}`,
    )
  const time = hours > 0 ? `${`${hours}`.padStart(2)}:${`${minutes}`.padStart(2, '0')}` : `${minutes} min`
  print(` ${clock.timestamp().slice(11, 19)} up ${[...count(days, 'day'), time].join(', ')}`)
})

export const commands: Commands = { free, nproc, uptime }
