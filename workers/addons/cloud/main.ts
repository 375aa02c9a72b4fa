// A cloud provider that does not exist: it owns the machines that the nodes are, and answers for them over its API. Few
// clusters have one.
import type { Program } from '../../simulation/host.ts'

export const cloud: Program = async (host) => {
  const { serveCloud } = await host.load(() => import('./api.ts'))
  serveCloud(host)
  await host.signal().wait()
}
