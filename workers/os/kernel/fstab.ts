// /etc/fstab, and the mounts and swap areas that an administrator can set up.
import type { KernelState, MountRequest } from '../../simulation/host.ts'
import { ErrnoError } from '../fs/errno.ts'
import type { FileSystem } from '../fs/file-system.ts'
import { bindOf, mount, tmpfs } from '../fs/mounts.ts'
import { configLines } from './config-files.ts'

/** What mkswap writes at the start of a file. */
export const swapSignature = 'SWAPSPACE2'
/** The contents of each tmpfs are kept here, so that a checkpoint includes them and a reboot clears them. */
const tmpfsDirectory = '/run/.tmpfs'

export function readFstab(fs: FileSystem): MountRequest[] {
  return configLines(fs.tryRead('/etc/fstab')).map((line) => {
    const [source = '', target = '', type = '', options = 'defaults'] = line.split(/\s+/)
    return { source, target, type, options: options.split(',') }
  })
}

/** Where a tmpfs keeps its files. `depth` counts the mounts that it covers. */
export function tmpfsPath(target: string, depth: number): string {
  return `${tmpfsDirectory}/${depth}${target.replaceAll('-', '\\x2d').replaceAll('/', '-')}`
}

/** Mounts a tmpfs or a bind mount and appends it to `table`. Without a table, nothing is kept for checkpoints. */
export function applyMount(
  fs: FileSystem,
  request: MountRequest,
  memoryBytes: number,
  table?: Pick<KernelState, 'mounts'>,
): void {
  const { source, type, options } = request
  const target = fs.realpath(request.target)
  const readOnly = options.includes('ro')
  const option = (name: string) => options.findLast((one) => one.startsWith(`${name}=`))?.slice(name.length + 1)
  if (options.includes('remount')) {
    const found = fs.locate(target)
    if (found.inode !== found.mount.root) throw new ErrnoError('EINVAL', target)
    found.mount.readOnly = readOnly
  } else if (options.includes('bind') || options.includes('rbind'))
    mount(fs, target, bindOf(fs.locate(source), readOnly))
  else if (type === 'tmpfs') {
    const [, amount, unit = ''] = /^(\d+)([kmg%]?)$/.exec(option('size')?.toLowerCase() ?? '50%') ?? []
    if (amount === undefined) throw new ErrnoError('EINVAL', target)
    const scale = unit === '%' ? memoryBytes / 100 : 1024 ** ['', 'k', 'm', 'g'].indexOf(unit)
    const path = table && tmpfsPath(target, table.mounts.filter((one) => one.target === target).length)
    const isNew = !path || !fs.access(path)
    if (path) fs.mkdir(path, { recursive: true })
    const created = tmpfs(Math.floor(Number(amount) * scale), path ? fs.locate(path).inode : undefined)
    if (isNew) created.root.mode = Number.parseInt(option('mode') ?? '1777', 8) & 0o7777
    mount(fs, target, { ...created, source, readOnly })
  } else throw new ErrnoError('ENOENT', source)
  if (table) table.mounts = [...table.mounts, { ...request, target }]
}

export function enableSwap(fs: FileSystem, kernel: KernelState, file: string): void {
  const path = fs.realpath(file)
  if (kernel.swaps.some((swap) => swap.path === path)) throw new ErrnoError('EBUSY', path)
  if (!fs.locate(path).inode.text.startsWith(swapSignature)) throw new ErrnoError('EINVAL', path)
  // The first page is the header.
  kernel.swaps = [...kernel.swaps, { path, bytes: fs.stat(path).size - 4096 }]
}
