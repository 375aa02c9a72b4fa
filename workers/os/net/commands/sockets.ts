// ss, netstat and lsof: the listening sockets of the caller's network namespace.
import type { Host } from '#workers/simulation/host.ts'
import { anyAddress, transportOf } from '#workers/simulation/net/sockets.ts'
import { commandName } from '#workers/simulation/process-table.ts'
import { type Commands, command, type Invocation, unsupported } from '../../admin/command.ts'
import { table } from '../../admin/format.ts'
import { userName } from '../../users/accounts.ts'
import { routeTable, viewOf } from './ip-view.ts'

type Socket = {
  readonly transport: string
  readonly address: string
  readonly port: number
  readonly owner: { readonly pid: number; readonly uid: number; readonly name: string } | undefined
}

const spec = { flags: 'l|listening a|all t|tcp u|udp p|processes|program', harmless: 'n|numeric W|wide 4' }

function socketsOf({ host, name, options, warn }: Invocation): Socket[] {
  if (!options.has('l', 'a')) throw unsupported(name, 'listing established connections', ['-l'])
  if (options.has('a')) warn(`${name}: note: this simulation lists only listening sockets`, 0)
  return listeningSockets(host, options.has('p')).filter(
    ({ transport }) => !options.has('t', 'u') || options.has(transport),
  )
}

function listeningSockets(host: Host, withOwners: boolean): Socket[] {
  const visible = host.processes.list()
  const sockets = new Map<string, Socket>()
  for (const { namespace, port, bind, process, protocol } of host.kernel.machine.sockets.list()) {
    if (namespace !== host.address || typeof port === 'string') continue
    const transport = transportOf(protocol)
    const address = bind === anyAddress ? '*' : bind
    const info = visible.find((one) => withOwners && one.process === process)
    sockets.set(`${transport} ${address}:${port}`, {
      transport,
      address,
      port,
      owner: info && { pid: info.pid, uid: info.uid, name: commandName(info) },
    })
  }
  return [...sockets.values()].sort((a, b) => a.port - b.port)
}

const ss = command(spec, (invocation) => {
  const { options, print } = invocation
  const netid = (text: string) => (options.has('t') === options.has('u') ? text.padEnd(6) : '')
  const rows = socketsOf(invocation).map(({ transport, address, port, owner }) => {
    const users = owner ? `users:(("${owner.name}",pid=${owner.pid},fd=3))` : ''
    const peer = address === '*' ? '*:*' : '0.0.0.0:*'
    return `${netid(transport)}${transport === 'tcp' ? 'LISTEN' : 'UNCONN'} 0      4096   ${`${address}:${port}`.padStart(19)}  ${peer.padStart(11)}    ${users}`
  })
  print(`${netid('Netid')}State  Recv-Q Send-Q  Local Address:Port Peer Address:PortProcess`, ...rows)
})

const netstat = command({ ...spec, flags: `${spec.flags} r|route` }, (invocation) => {
  if (invocation.options.has('r'))
    return invocation.print(...routeTable(viewOf(invocation.host), 'netstat', invocation.options.has('n')))
  const rows = socketsOf(invocation).map(({ transport, address, port, owner }) => {
    const [protocol, local, peer] =
      address === '*' ? [`${transport}6`, '::', ':::*'] : [transport, address, '0.0.0.0:*']
    const state = transport === 'tcp' ? 'LISTEN' : ''
    return `${protocol.padEnd(11)}0      0 ${`${local}:${port}`.padEnd(23)} ${peer.padEnd(23)} ${state.padEnd(12)}${owner ? `${owner.pid}/${owner.name}` : ''}`
  })
  invocation.print(
    'Active Internet connections (only servers)',
    `Proto Recv-Q Send-Q Local Address           Foreign Address         State       ${invocation.options.has('p') ? 'PID/Program name' : ''}`,
    ...rows,
  )
})

/** Only `-i`, for listening sockets. Only root sees those of other users. */
const lsof = command(
  {
    usage: '',
    flags: 'i t s=',
    harmless: 'n P a',
    rewrite: (args) => args.flatMap((arg) => /^(-[nPat]*i)(?![nPat]+$)(.+)/.exec(arg)?.slice(1) ?? arg),
  },
  ({ host, fs, options, operands, print }) => {
    if (!options.has('i')) throw unsupported('lsof', 'listing open files', ['-i'])
    if (!/^(tcp:listen)?$/i.test(options.get('s') ?? ''))
      throw unsupported('lsof', `-s${options.get('s')}`, ['-sTCP:LISTEN'])
    const filters = (operands.length > 0 ? operands : ['']).map((text) => {
      const [whole, transport, ports] = /^4?(tcp|udp)?(?::([\d,]+))?$/i.exec(text) ?? []
      if (whole === undefined) throw unsupported('lsof', `the address '${text}'`, ['[TCP|UDP][:PORT]'])
      return (one: Socket) =>
        (!transport || transport.toLowerCase() === one.transport) &&
        (!ports || ports.split(',').includes(`${one.port}`))
    })
    const { uid } = fs.credentials
    const rows = listeningSockets(host, true).flatMap((one) => {
      const { owner, transport, address, port } = one
      if (!owner || (uid !== 0 && uid !== owner.uid) || !filters.some((matches) => matches(one))) return []
      const name = `${address}:${port}${transport === 'tcp' ? ' (LISTEN)' : ''}`
      const type = address === '*' ? 'IPv6' : 'IPv4'
      return [
        [
          owner.name.slice(0, 9),
          `${owner.pid}`,
          userName(fs, owner.uid),
          '3u',
          type,
          '0',
          '0t0',
          transport.toUpperCase(),
          name,
        ],
      ]
    })
    if (rows.length === 0) return 1
    const titles = 'COMMAND PID USER FD TYPE DEVICE SIZE/OFF NODE NAME'.split(' ')
    return print(
      ...(options.has('t')
        ? new Set(rows.map(([, pid = '']) => pid))
        : table([titles, ...rows], [9, -5, 8, -4, -6, -6, -8, -4, 0])),
    )
  },
)

export const commands: Commands = { lsof, netstat, ss }
