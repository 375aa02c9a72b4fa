// ss and netstat: the listening sockets of the caller's network namespace.
import { anyAddress, transportOf } from '../../../simulation/net/sockets.ts'
import { commandName } from '../../../simulation/process-table.ts'
import { type Commands, command, type Invocation, unsupported } from '../../admin/command.ts'
import { routeTable, viewOf } from './ip-view.ts'

type Socket = {
  readonly transport: string
  readonly address: string
  readonly port: number
  readonly owner: { readonly pid: number; readonly name: string } | undefined
}

const spec = { flags: 'l|listening a|all t|tcp u|udp p|processes|program', harmless: 'n|numeric W|wide 4' }

function socketsOf({ host, name, options, warn }: Invocation): Socket[] {
  if (!options.has('l', 'a')) throw unsupported(name, 'listing established connections', ['-l'])
  if (options.has('a')) warn(`${name}: note: this simulation lists only listening sockets`, 0)
  const visible = host.processes.list()
  const sockets = new Map<string, Socket>()
  for (const { namespace, port, bind, process, protocol } of host.kernel.machine.sockets.list()) {
    if (namespace !== host.address || typeof port === 'string') continue
    const transport = transportOf(protocol)
    if (options.has('t', 'u') && !options.has(transport)) continue
    const address = bind === anyAddress ? '*' : bind
    const info = visible.find((one) => options.has('p') && one.process === process)
    sockets.set(`${transport} ${address}:${port}`, {
      transport,
      address,
      port,
      owner: info && { pid: info.pid, name: commandName(info) },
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

export const commands: Commands = { netstat, ss }
