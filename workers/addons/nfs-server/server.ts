// The NFS server: applies clients' changes to the exported directories and announces every change.

import { absolutePath } from '../../os/fs/path.ts'
import { lookUp } from '../../os/net/name-lookup.ts'
import { applyChanges, changesBetween, readTree } from '../../os/net/nfs-tree.ts'
import type { Nfs, NfsChange } from '../../protocols/nfs.ts'
import type { Host, ServerExchange } from '../../simulation/host.ts'
import { inRange, ipRange } from '../../simulation/net/ip-range.ts'
import { activeExports, type Export } from './exports.ts'

const scanMs = 500
const nobody = 65_534

export async function serveNfs(host: Host, exchange: ServerExchange<Nfs>): Promise<void> {
  const { fs } = host
  const { request } = exchange
  if (request.type === 'exports') return exchange.respond({ type: 'exports', exports: activeExports(fs) })
  const found = await findExport(host, absolutePath('/', request.path), exchange.peer.address.replace(/:\d+$/, ''))
  if (!found) return exchange.respond({ type: 'error', code: 'EACCES' })
  const stat = fs.tryStat(found.path)
  if (stat?.type !== 'directory') return exchange.respond({ type: 'error', code: 'ENOENT' })
  const path = fs.realpath(found.path)
  if (request.type === 'watch') return watch(host, exchange, path)
  const { options } = found
  // A client's copy cannot deny root, so a directory that only root may write is read-only where root is squashed.
  const isDenied = !options.includes('no_root_squash') && stat.uid === 0 && stat.gid === 0 && (stat.mode & 0o002) === 0
  const isReadOnly = !options.includes('rw') || isDenied
  if (!isReadOnly)
    applyChanges(
      fs,
      path,
      request.changes.map((change) => squashed(host, path, change, options)),
    )
  exchange.respond({ type: 'sync', tree: readTree(fs, path), isReadOnly })
}

/** The innermost export that contains the path. NFSv4 clients may also name a path below the export with `fsid=0`. */
async function findExport(host: Host, path: string, client: string): Promise<Export | undefined> {
  const permitted: Export[] = []
  for (const one of activeExports(host.fs)) if (await matchesClient(host, one.client, client)) permitted.push(one)
  const containing = (wanted: string) => {
    const [found] = permitted
      .filter((one) => `${wanted}/`.startsWith(`${one.path.replace(/\/$/, '')}/`))
      .sort((a, b) => b.path.length - a.path.length)
    return found && { ...found, path: wanted }
  }
  const root = permitted.find(({ options }) => options.includes('fsid=0'))
  return containing(path) ?? (root && containing(absolutePath(root.path, `.${path}`)))
}

async function matchesClient(host: Host, pattern: string, address: string): Promise<boolean> {
  if (pattern === '*') return true
  const [, network, mask = '32'] = /^(\d+(?:\.\d+){3})(?:\/([\d.]+))?$/.exec(pattern) ?? []
  const bits = mask.includes('.')
    ? mask
        .split('.')
        .map((byte) => Number(byte).toString(2))
        .join('')
        .replaceAll('0', '').length
    : mask
  if (network) return inRange(address, ipRange(`${network}/${bits}`))
  const found = await lookUp(host, pattern)
  return found.found && found.addresses.includes(address)
}

function squashed({ fs }: Host, root: string, change: NfsChange, options: Export['options']): NfsChange {
  const { entry, path } = change
  if (!entry || !(options.includes('all_squash') || (entry.uid === 0 && !options.includes('no_root_squash'))))
    return change
  const id = (name: string) => Number(options.find((one) => one.startsWith(`${name}=`))?.split('=')[1] ?? nobody)
  const { uid = id('anonuid'), gid = id('anongid') } = fs.tryLstat(root + path) ?? {}
  return { ...change, entry: { ...entry, uid, gid } }
}

function watch({ fs, clock }: Host, exchange: ServerExchange<Nfs>, path: string): void {
  let announced = readTree(fs, path)
  exchange.respond({ type: 'watch' })
  const timer = clock.every(scanMs, () => {
    const tree = readTree(fs, path)
    if (changesBetween(announced, tree).length > 0) exchange.push({ type: 'changed' })
    announced = tree
  })
  exchange.onClose(() => timer.cancel())
}
