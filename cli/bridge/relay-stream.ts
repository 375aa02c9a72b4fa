// Relays a stream of the API server to a WebSocket. The request goes first, so that a rejection is sent in plain HTTP.
import type { WebSocket, WebSocketServer } from 'ws'
import type { StreamChunk, WatchEvent } from '../../workers/protocols/kube-api.ts'
import { rejection } from './rejection.ts'
import type { Upgrade } from './upgrade.ts'

export type SocketUpgrade = Upgrade & { readonly sockets: WebSocketServer }
export type Send = (event: WatchEvent | StreamChunk) => void

type Relay = {
  /** Returns the receiver of the stream's events, or undefined if it uses the socket for something else. */
  onOpen(client: WebSocket, id: number, body: unknown): Send | undefined
  onRejected?(id: number): void
}

export function relayStream(
  { world, sockets, incoming, socket, head, headers, reject }: SocketUpgrade,
  relay: Relay,
): void {
  let client: WebSocket | undefined
  const waiting: (WatchEvent | StreamChunk)[] = []
  let send: Send | undefined = (event) => void waiting.push(event)
  let hasEnded = false
  const request = { method: incoming.method ?? 'GET', path: incoming.url ?? '/', headers }
  const id = world.send(request, {
    onResponse(response) {
      if (response.status >= 300) {
        reject(response)
        return relay.onRejected?.(id)
      }
      sockets.handleUpgrade(incoming, socket, head, (opened) => {
        client = opened
        opened.on('close', () => world.hangUp(id))
        opened.on('error', () => opened.terminate())
        send = relay.onOpen(opened, id, response.body)
        if (!send) return
        for (const event of waiting.splice(0)) send(event)
        if (hasEnded) opened.close(1000)
      })
    },
    onEvent: (event) => send?.(event),
    onEnd(error) {
      hasEnded = true
      if (client) client.close(error ? 1011 : 1000)
      else if (error) reject({ status: 503, body: rejection(503, 'ServiceUnavailable', error.message) })
    },
  })
  socket.on('close', () => world.hangUp(id))
}
