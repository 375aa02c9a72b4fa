// What the network needs of the machines and processes that it connects.
import type { Protocol, RunningProgram, Server } from './host.ts'
import type { NetworkStack } from './net/network-stack.ts'
import type { Socket, Sockets } from './net/sockets.ts'
import type { RequestQueue } from './request-queue.ts'
import type { End } from './trace.ts'

export type Listening = Socket<NetworkProcess> & {
  readonly server: Server<Protocol>
  /** Undefined if its requests cost no CPU time. */
  readonly queue: RequestQueue | undefined
}

export type NetworkMachine = {
  readonly name: string
  readonly on: boolean
  readonly spec: { readonly address: string }
  readonly stack: NetworkStack
  readonly sockets: Sockets<Listening>
}

export type Connection = { processDied(process: NetworkProcess): void }

export type NetworkProcess = RunningProgram & {
  readonly machine: NetworkMachine
  readonly isUsersClient: boolean
  /** Set for a stand-in whose requests are assumed. */
  readonly onAssumedDrop: ((address: string) => void) | undefined
  endAt(address: string): End
  join(connection: Connection): void
  leave(connection: Connection): void
  enter(piece: () => unknown): void
  enter<T>(piece: (argument: T) => unknown, argument: T): void
}
