// The listening sockets of a machine and its pods.
import { NetworkError } from '../network-error.ts'

export type Socket<Owner> = {
  /** The address of the network namespace: a pod's, or the machine's. */
  readonly namespace: string
  readonly port: number | string
  /** The address that it is bound to; `0.0.0.0` for all. */
  readonly bind: string
  readonly protocol: string
  readonly process: Owner
}

export const anyAddress = '0.0.0.0'

export function transportOf(protocol: string): 'tcp' | 'udp' | 'icmp' {
  return protocol === 'dns' || protocol === 'udp' ? 'udp' : protocol === 'icmp' ? 'icmp' : 'tcp'
}

export class Sockets<S extends Socket<unknown>> {
  /** By `namespace:port`, or by `unix:` path. */
  readonly #places = new Map<string, readonly S[]>()

  /** Counts the sockets that were opened or closed. */
  changes = 0
  onChange: ((socket: S) => void) | undefined

  list(): S[] {
    return [...this.#places.values()].flat()
  }

  add(socket: S): { close(): void } {
    const { namespace, port, bind, protocol, process } = socket
    const place = typeof port === 'string' ? port : `${namespace}:${port}`
    const transport = transportOf(protocol)
    const others = this.#places.get(place) ?? []
    // One program may multiplex two protocols on one port, as etcd does with gRPC and HTTP.
    const isTaken = others.some(
      (other) =>
        transportOf(other.protocol) === transport &&
        (other.bind === bind || other.bind === anyAddress || bind === anyAddress) &&
        (other.process !== process || other.protocol === protocol),
    )
    const shown = bind === anyAddress ? place : `${bind}:${port}`
    if (isTaken) throw new NetworkError('in-use', `listen ${transport} ${shown}: bind: address already in use`)
    this.#places.set(place, others.concat(socket))
    this.changes++
    this.onChange?.(socket)
    return {
      close: () => {
        this.changes++
        this.onChange?.(socket)
        const rest = this.#places.get(place)?.filter((other) => other !== socket) ?? []
        if (rest.length > 0) this.#places.set(place, rest)
        else this.#places.delete(place)
      },
    }
  }

  /** The socket that takes a connection to `ip`, preferring one that speaks the protocol. Without `ip`, any on that port. */
  find(place: string, protocol: string, ip?: string): S | undefined {
    let found: S | undefined
    for (const socket of this.#places.get(place) ?? []) {
      if (ip !== undefined && socket.bind !== anyAddress && socket.bind !== ip) continue
      if (socket.protocol === protocol) return socket
      if (transportOf(socket.protocol) === transportOf(protocol)) found ??= socket
    }
    return found
  }
}
