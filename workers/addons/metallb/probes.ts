// Releases of MetalLB are probed on the metrics port, or on a health port of its own.
import { parseFlags } from '../../apimachinery/flags.ts'
import { serveHealth } from '../../client-go/network-agent.ts'
import type { Host } from '../../simulation/host.ts'

export function serveProbes(host: Host): void {
  for (const port of [Number(parseFlags(host.args)['port']) || 7472, 17_472]) serveHealth(host, port, () => true)
}
