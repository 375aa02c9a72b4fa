// traceroute. Packets have no TTL here, so it finds the routers by taking a packet through the machines' network stacks,
// and times each with an echo request. The destination gets real probes.
import type { Icmp, Udp } from '#workers/protocols/http.ts'
import type { Host } from '#workers/simulation/host.ts'
import type { Flow, NetworkStack } from '#workers/simulation/net/network-stack.ts'
import { Packet } from '#workers/simulation/net/packet.ts'
import { NetworkError } from '#workers/simulation/network-error.ts'
import type { Commands } from '../../admin/command.ts'
import { lookUp } from '../../net/name-lookup.ts'
import { type Context, tool } from '../context.ts'

type Probe = 'icmp' | 'udp'

/** Nothing is expected to listen here, so the destination reports the port as unreachable. */
const probePort = 33_434
const maxHops = 255

/** The addresses of the routers on the way to `ip`, at most `limit`. The router of the LAN does not respond: undefined. */
function routersTo(host: Host, ip: string, probe: Probe, limit: number): (string | undefined)[] {
  const packet = new Packet(probe, host.address, ip, probe === 'udp' ? probePort : 0, host.random)
  let stack: NetworkStack = host.kernel.stack
  const flow: Flow = { packet, returnTo: stack, namespace: '' }
  const routers: (string | undefined)[] = []
  const bridge = stack.pods.get(host.address)?.master
  if (ip === host.address || (bridge !== undefined && stack.pods.get(ip)?.master === bridge)) return []
  for (let isFirst = true; routers.length < limit; isFirst = false) {
    const { source } = packet
    packet.hops = []
    const next: NetworkStack | boolean = isFirst ? stack.send(flow) : stack.receive(flow)
    const isSender = isFirst && host.address === stack.address
    const isForwarding = !/^(link-down|forwarding-off)$/.test(packet.failure?.type ?? '')
    if (!isSender && isForwarding && !stack.isLocal(packet.ip)) routers.push(stack.sourceFor(source))
    const { gateway } = stack
    if (packet.hops.some(({ type, values }) => type === 'route' && values['via'] === gateway)) routers.push(undefined)
    if (typeof next === 'boolean') break
    stack = next
  }
  return routers
}

/** The round-trip time as it is printed, or undefined without a response. */
async function measure(io: Context, ip: string, probe: Probe, timeoutMs: number): Promise<string | undefined> {
  const { clock, network } = io.host
  const startMs = clock.nowMs()
  let mark = ''
  io.flush()
  try {
    await network.call<Icmp | Udp>(probe, `${ip}:${probe === 'udp' ? probePort : 0}`, { line: '' }, { timeoutMs })
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error
    if (error.code === 'no-network') throw io.failure('connect: Network is unreachable')
    if (error.code === 'unreachable') mark = ' !H'
    else if (error.code !== 'refused') return undefined
  }
  return `${(clock.nowMs() - startMs).toFixed(3)} ms${mark}`
}

function positive(io: Context, option: string, fallback: number, max: number): number {
  const value = Number(io.options.get(option) ?? fallback)
  if (!(value > 0 && value <= max)) throw io.failure(`-${option} must be above 0 and at most ${max}`)
  return value
}

const traceroute = tool(
  {
    usage: 'HOST',
    flags: 'n I|icmp m|max-hops= q|queries= w|wait=',
    harmless: '4',
    unsupported: '6 T|tcp U|udp p|port= i|interface= s|source= f|first=',
    failureCode: 2,
  },
  async (io) => {
    const { host, options, isBusybox } = io
    io.expectOperands(1, 1)
    const [name = ''] = io.operands
    const [limit, queries] = [positive(io, 'm', 30, maxHops), positive(io, 'q', 3, 10)]
    const timeoutMs = positive(io, 'w', 5, 86_400) * 1000
    const found = await lookUp(host, name)
    if (!found.found)
      throw isBusybox ? io.failure(`bad address '${name}'`, 1) : io.failure(`${name}: Name or service not known`)
    const [ip = ''] = found.addresses
    const probe = options.has('I') ? 'icmp' : 'udp'
    const routers = routersTo(host, ip, probe, limit)
    io.print(`traceroute to ${name} (${ip}), ${limit} hops max, ${isBusybox ? 46 : 60} byte packets`)
    for (let hop = 1; hop <= limit; hop++) {
      const isRouter = hop <= routers.length
      const address = isRouter ? routers[hop - 1] : ip
      let hasResponded = false
      io.out(`${`${hop}`.padStart(2)} `)
      for (let query = 0; query < queries; query++) {
        const time = address && (await measure(io, address, isRouter ? 'icmp' : probe, timeoutMs))
        // An unreachable host is reported by the last router before it.
        const from = time?.endsWith('!H') ? (routers.slice(0, hop - 1).findLast(Boolean) ?? host.address) : address
        if (time && !hasResponded) io.out(options.has('n') ? ` ${from}` : ` ${from} (${from})`)
        io.out(time ? `  ${time}` : ' *')
        hasResponded ||= Boolean(time)
      }
      io.print('')
      if (hasResponded && !isRouter) break
    }
  },
)

export const commands: Commands = { traceroute }
