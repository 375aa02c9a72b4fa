// IP Virtual Server: the kernel's load balancer. A virtual server's address must be one of the machine's own.
import { ipNumber } from '../../simulation/net/ip-range.ts'
import type { NetworkStack } from '../../simulation/net/network-stack.ts'
import type { Packet } from '../../simulation/net/packet.ts'

/** Connections are not counted, so `lc` and `wlc` take turns, as they do when all servers are equally busy. */
export const schedulers: readonly string[] = ['rr', 'wrr', 'lc', 'wlc', 'sh']

export type VirtualServer = {
  readonly scheduler: string
  readonly persistentSeconds: number | undefined
  /** The weight of each real server, by `ip:port`. */
  readonly servers: Map<string, number>
  turn: number
}

export class Ipvs {
  readonly #stack: NetworkStack
  /** By `TCP ip:port`. */
  readonly services = new Map<string, VirtualServer>()
  /** The persistence templates, by virtual server and client. */
  readonly #templates = new Map<string, { readonly server: string; readonly untilMs: number }>()

  private constructor(stack: NetworkStack) {
    this.#stack = stack
  }

  static of(stack: NetworkStack): Ipvs {
    const ipvs = stack.ipvs instanceof Ipvs ? stack.ipvs : new Ipvs(stack)
    stack.ipvs = ipvs
    return ipvs
  }

  schedule(packet: Packet): string | undefined {
    const key = `${packet.transport.toUpperCase()} ${packet.target}`
    const service = this.services.get(key)
    if (!service) return undefined
    const server = this.#choose(service, `${key} ${packet.source}`, packet.source)
    if (server) packet.translate(server)
    return `${key} ${service.scheduler}`
  }

  #choose(service: VirtualServer, template: string, client: string): string | undefined {
    const { scheduler, servers, persistentSeconds } = service
    const { nowMs } = this.#stack
    const slots = [...servers].flatMap(([server, weight]) =>
      Array<string>(scheduler.startsWith('w') ? weight : Math.min(weight, 1)).fill(server),
    )
    const known = this.#templates.get(template)
    const server =
      known && known.untilMs > nowMs && servers.has(known.server)
        ? known.server
        : slots[(scheduler === 'sh' ? ipNumber(client) : service.turn++) % slots.length]
    if (server && persistentSeconds)
      this.#templates.set(template, { server, untilMs: nowMs + persistentSeconds * 1000 })
    return server
  }
}
