import type { OutsideRequest } from '../../workers/contract/recording.ts'
import type { OutsideHandlers } from '../../workers/playground/outside-client.ts'

/** How the HTTP bridge reaches the simulated API server. */
export type Gateway = {
  /** Returns the request's ID. No handler is called before it returns. */
  send(request: OutsideRequest, handlers: OutsideHandlers): number
  upload(id: number, channel: string, text: string): void
  hangUp(id: number): void
}
