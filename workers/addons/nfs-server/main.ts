// The programs of nfs-kernel-server and nfs-common.
import { notSupported } from '../../apimachinery/not-supported.ts'
import { type Commands, command, Failure } from '../../os/admin/command.ts'
import { lookUp } from '../../os/net/name-lookup.ts'
import { type Nfs, nfsPort } from '../../protocols/nfs.ts'
import { NetworkError } from '../../simulation/network-error.ts'
import { activeExports, configuredExports, type Export, setActiveExports } from './exports.ts'
import { serveNfs } from './server.ts'

const nfsd = command({}, async ({ host, fs }) => {
  setActiveExports(fs, configuredExports(fs))
  host.network.listen<Nfs>('nfs', nfsPort, (exchange) => serveNfs(host, exchange))
  await host.signal().wait()
})

const exportfs = command({ flags: 'a r u v s' }, ({ fs, options, print, warn }) => {
  const active = activeExports(fs)
  if (!options.has('a', 'r', 'u')) {
    const details = (one: Export) => (options.has('v', 's') ? `(${one.options.join()})` : '')
    return print(
      ...active.map((one) => `${one.path.padEnd(14)}\t${one.client === '*' ? '<world>' : one.client}${details(one)}`),
    )
  }
  if (options.has('u')) return options.has('a') ? setActiveExports(fs, []) : undefined
  const configured = configuredExports(fs)
  for (const { path, client } of configured) {
    if (options.has('v')) print(`exporting ${client}:${path}`)
    if (!fs.access(path)) warn(`exportfs: Failed to stat ${path}: No such file or directory`)
  }
  const kept = options.has('r')
    ? []
    : active.filter((old) => !configured.some(({ path, client }) => path === old.path && client === old.client))
  return setActiveExports(fs, [...kept, ...configured])
})

const showmount = command(
  { usage: '[HOST]', flags: 'e|exports' },
  async ({ host, options, operands: [name = host.hostname], print }) => {
    if (!options.has('e')) throw new Failure(notSupported('showmount without -e'))
    const found = await lookUp(host, name)
    if (!found.found) throw new Failure('clnt_create: RPC: Unknown host')
    try {
      const response = await host.network.call<Nfs>(
        'nfs',
        `${found.addresses[0]}:${nfsPort}`,
        { type: 'exports' },
        { timeoutMs: 20_000 },
      )
      print(
        `Export list for ${name}:`,
        ...(response.type === 'exports' ? response.exports : []).map(({ path, client }) => `${path} ${client}`),
      )
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error
      throw new Failure(`clnt_create: RPC: ${error.code === 'refused' ? 'Unable to receive' : 'Timed out'}`)
    }
  },
)

export const commands: Commands = { exportfs, 'rpc.nfsd': nfsd, showmount }
