// ipvsadm, and ipset for the sets that kube-proxy keeps in the ipvs mode.
import { type Commands, command, Failure, unsupported } from '../../admin/command.ts'
import { Ipvs, schedulers } from '../ipvs.ts'
import { adminStack, noteEdit } from './access.ts'

const flags = `L|l|list S|save C|clear A|add-service E|edit-service D|delete-service a|add-server e|edit-server d|delete-server
  t|tcp-service= u|udp-service= r|real-server= s|scheduler= p|persistent=? w|weight= m|masquerading`

function address(text: string, what: string): string {
  if (!/^\d+(\.\d+){3}:\d+$/.test(text)) throw new Failure(`illegal ${what} address[:port] specified`, 2)
  return text
}

const ipvsadm = command(
  {
    flags,
    harmless: 'n|numeric',
    unsupported: 'c|connection stats rate g|gatewaying i|ipip R|restore Z|zero f|fwmark-service=',
  },
  (invocation) => {
    const { options, print } = invocation
    const stack = adminStack(invocation, "Can't initialize ipvs: Permission denied (you must be root)", 2)
    const { services } = Ipvs.of(stack)
    const action = options.last(...'LSCAEDaed') ?? 'L'
    const transport = options.last('t', 'u')
    const key =
      transport && `${transport === 't' ? 'TCP' : 'UDP'} ${address(options.get(transport) ?? '', 'virtual server')}`
    const service = key ? services.get(key) : undefined
    if (key && !service && action !== 'A') throw new Failure('No such service', 255)
    const listed = [...services].filter(([name]) => (key ?? name) === name).sort(([a], [b]) => (a < b ? -1 : 1))
    if (action === 'L')
      return print(
        ...(key ? [] : ['IP Virtual Server version 1.2.1 (size=4096)']),
        'Prot LocalAddress:Port Scheduler Flags',
        '  -> RemoteAddress:Port           Forward Weight',
        ...listed.flatMap(([name, { scheduler, persistentSeconds, servers }]) => [
          `${name.replace(' ', '  ')} ${scheduler}${persistentSeconds ? ` persistent ${persistentSeconds}` : ''}`,
          ...[...servers].map(([server, weight]) => `  -> ${server.padEnd(28)} Masq    ${weight}`),
        ]),
      )
    if (action === 'S')
      return print(
        ...listed.flatMap(([name, { scheduler, persistentSeconds, servers }]) => {
          const id = name.replace('TCP', '-t').replace('UDP', '-u')
          return [
            `-A ${id} -s ${scheduler}${persistentSeconds ? ` -p ${persistentSeconds}` : ''}`,
            ...[...servers].map(([server, weight]) => `-a ${id} -r ${server} -m -w ${weight}`),
          ]
        }),
      )
    if (action === 'C') services.clear()
    else if (!key) throw new Failure("You need to supply the 'service-address' option for this command", 2)
    else if (action === 'D') services.delete(key)
    else if (action === 'A' || action === 'E') {
      if (action === 'A' && service) throw new Failure('Service already exists', 255)
      const scheduler = options.get('s') ?? 'wlc'
      if (!schedulers.includes(scheduler)) throw unsupported('ipvsadm', `the scheduler '${scheduler}'`, schedulers)
      const persistentSeconds = options.has('p') ? Number(options.get('p')) || 300 : undefined
      services.set(key, { scheduler, persistentSeconds, servers: service?.servers ?? new Map(), turn: 0 })
    } else {
      const given = options.get('r') ?? ''
      const server = address(given.includes(':') ? given : key.replace(/.*:/, `${given}:`), 'real server')
      const weight = Number(options.get('w') ?? 1)
      if (service?.servers.has(server) === (action === 'a'))
        throw new Failure(action === 'a' ? 'Destination already exists' : 'No such destination', 255)
      if (action === 'd') service?.servers.delete(server)
      else if (!options.has('m')) throw unsupported('ipvsadm', 'direct routing', ['-m'])
      else if (!Number.isInteger(weight) || weight < 0 || weight > 65_535)
        throw new Failure('illegal weight specified', 2)
      else service?.servers.set(server, weight)
    }
    noteEdit(stack)
  },
)

const ipset = command({ usage: 'list [SET]', flags: 'L n|name', singleDash: true }, (invocation) => {
  const { options, operands, print } = invocation
  const [verb, only] = options.has('L') ? ['list', ...operands] : operands
  if (verb !== 'list') throw unsupported('ipset', `'${verb ?? ''}'`, ['list'])
  const { sets } = adminStack(invocation, 'ipset v7.22: Kernel error received: Operation not permitted')
  // The others are lists of the `recent` match.
  const names = [...sets.keys()].filter((name) => /^KUBE-(?!SEP-)/.test(name) && (only ?? name) === name)
  if (only && names.length === 0) throw new Failure('ipset v7.22: The set with the given name does not exist')
  if (options.has('n')) return print(...names)
  const blocks = names.map((name) => {
    const members = [...(sets.get(name)?.keys() ?? [])]
    const type = /NODE-PORT/.test(name)
      ? 'bitmap:port'
      : /IPS$/.test(name)
        ? 'hash:ip'
        : /BACK$/.test(name)
          ? 'hash:ip,port,ip'
          : 'hash:ip,port'
    return [`Name: ${name}`, `Type: ${type}`, `Number of entries: ${members.length}`, 'Members:', ...members].join('\n')
  })
  if (blocks.length > 0) print(blocks.join('\n\n'))
})

export const commands: Commands = { ipset, ipvsadm }
