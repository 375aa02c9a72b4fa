// A request to speak another protocol on its connection, before anybody has said yes.
import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import type { KubeApiResponse } from '../../workers/protocols/kube-api.ts'
import type { Gateway } from './gateway.ts'

export type PlainResponse = Pick<KubeApiResponse, 'status' | 'body'>

export type Upgrade = {
  readonly world: Gateway
  readonly incoming: IncomingMessage
  readonly socket: Duplex
  readonly head: Buffer
  readonly headers: Readonly<Record<string, string>>
  /** Answers in plain HTTP instead. */
  reject(response: PlainResponse): void
}

/** Who leaves so much unread is hung up on. */
export const maxUnreadBytes = 4 * 1024 * 1024
