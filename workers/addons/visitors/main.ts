// The Clients card while there is no traffic. workers/playground/traffic sends the requests, and reports under the same name.
import type { Program } from '../../simulation/host.ts'

export const visitors: Program = async (host) => {
  host.trace.state({ perSecond: 0 })
  await host.signal().wait()
}
