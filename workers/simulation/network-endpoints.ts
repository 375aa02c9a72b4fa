// What the network needs of the machines and processes that it connects.
import type { ConnectionFilter, RunningProgram } from './host.ts'
import type { Random } from './random.ts'
import type { End } from './trace.ts'

export type NetworkMachine = {
  readonly name: string
  readonly on: boolean
  readonly spec: { readonly address: string }
  readonly filter: ConnectionFilter | undefined
  translate(address: string, own: string, random: Random): string | undefined
  translateArrival(address: string, client: string, random: Random): string | undefined
}

export type Connection = { processDied(process: NetworkProcess): void }

export type NetworkProcess = RunningProgram & {
  readonly machine: NetworkMachine
  endAt(address: string): End
  join(connection: Connection): void
  leave(connection: Connection): void
  enter(piece: () => unknown): void
  enter<T>(piece: (argument: T) => unknown, argument: T): void
}
