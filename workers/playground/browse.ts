// Performs a request of the Browser panel, as a process on the laptop.
import type { Cluster } from '../cluster/cluster.ts'
import type { BrowserPurpose, BrowserResult } from '../contract/browser.ts'
import type { OutsideRequest } from '../contract/recording.ts'
import { type Outcome, pendingOutcome } from './outcome.ts'

export function browse(
  { simulation }: Cluster,
  request: OutsideRequest,
  purpose: BrowserPurpose,
): Outcome<BrowserResult> {
  const { outcome, settle } = pendingOutcome<BrowserResult>()
  const laptop = simulation.machine('laptop')
  let result: BrowserResult = { type: 'failure', url: request.path, method: request.method, cause: 'power' }
  const start = (): void => {
    if (!laptop?.on) return settle(result)
    const process = laptop.start(
      'browser',
      async (host) => {
        const { browserFetch } = await host.load(() => import('../os/tools/net/browser.ts'))
        result = await browserFetch(host, request)
      },
      { origin: 'user' },
    )
    process.onExit(() => settle(result))
  }
  if (purpose === 'page') simulation.input('browse', request.path, start)
  else {
    // An input record would end the story of the page's own request.
    const { cause } = simulation.agenda
    simulation.agenda.cause = 0
    start()
    simulation.agenda.cause = cause
  }
  return outcome
}
