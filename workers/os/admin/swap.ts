// mkswap, swapon and swapoff, for swap files. Swap is state that the kubelet checks; no memory is paged out.
import { attempt, ErrnoError } from '../fs/errno.ts'
import { enableSwap, readFstab, swapSignature } from '../kernel/fstab.ts'
import { type Commands, command, Failure } from './command.ts'
import { humanSize, table } from './format.ts'

const mkswap = command({ usage: 'FILE', harmless: 'f|force' }, ({ host, fs, operands: [path], print }) => {
  if (path === undefined) throw new Failure('mkswap: error: Nowhere to set up swap on?')
  const { size } = fs.stat(path)
  if (size < 40 * 1024) throw new Failure('mkswap: error: swap area needs to be at least 40 KiB')
  if (host.kernel.state.swaps.some((swap) => swap.path === fs.realpath(path)))
    throw new Failure(`mkswap: error: ${path} is mounted; will not make swapspace`)
  fs.writeFile(path, swapSignature)
  fs.truncate(path, size)
  print(
    `Setting up swapspace version 1, size = ${humanSize(size - 4096).replace(/(?:\.0)?(\D)$/, ' $1iB')} (${size - 4096} bytes)`,
  )
})

const swapon = command(
  { usage: '[FILE]...', flags: 'a|all s|summary show noheadings' },
  ({ host, fs, options, operands, print, warn }) => {
    const { state } = host.kernel
    if (options.has('s', 'show') || (operands.length === 0 && !options.has('a'))) {
      if (state.swaps.length === 0) return
      if (options.has('s')) return host.stdio.stdout(fs.readFile('/proc/swaps'))
      const rows = state.swaps.map(({ path, bytes }, at) => [
        path,
        'file',
        humanSize(bytes).replace('.0', ''),
        '0B',
        `${-2 - at}`,
      ])
      return print(
        ...table([['NAME', 'TYPE', 'SIZE', 'USED', 'PRIO'], ...rows], [0, 0, -1, -1, -1]).slice(
          Number(options.has('noheadings')),
        ),
      )
    }
    const listed = readFstab(fs).filter(
      (entry) => options.has('a') && entry.type === 'swap' && !entry.options.includes('noauto'),
    )
    const inactive = listed
      .map(({ source }) => source)
      .filter((source) => !state.swaps.some(({ path }) => path === source))
    for (const path of [...inactive, ...operands]) {
      const error = fs.can('SYS_ADMIN') ? attempt(() => enableSwap(fs, state, path)) : new ErrnoError('EPERM')
      if (!(error instanceof ErrnoError)) continue
      if (error.code === 'ENOENT') warn(`swapon: cannot open ${path}: ${error.message}`, 255)
      else
        warn(
          `swapon: ${path}: ${error.code === 'EINVAL' ? 'read swap header failed' : `swapon failed: ${error.message}`}`,
          255,
        )
    }
  },
)

const swapoff = command(
  { usage: '[FILE]...', flags: 'a|all v|verbose' },
  ({ host, fs, options, operands, print, warn }) => {
    const { state } = host.kernel
    if (operands.length === 0 && !options.has('a')) throw new Failure('swapoff: bad usage', 16)
    for (const given of options.has('a') ? state.swaps.map(({ path }) => path) : operands) {
      if (!fs.can('SYS_ADMIN')) throw new Failure('swapoff: Not superuser.', 16)
      const rest = state.swaps.filter(({ path }) => path !== (fs.access(given) ? fs.realpath(given) : given))
      if (rest.length === state.swaps.length) warn(`swapoff: ${given}: swapoff failed: Invalid argument`, 4)
      else if (options.has('v')) print(`swapoff ${given}`)
      state.swaps = rest
    }
  },
)

export const commands: Commands = { mkswap, swapoff, swapon }
