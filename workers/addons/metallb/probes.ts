// Releases of MetalLB are probed on the metrics port, or on a health port of its own.

import { serveHealth } from '../../client-go/network-agent.ts'
import { type AddonFlags, addonFlags } from '../../component-base/addon-flags.ts'
import type { Host } from '../../simulation/host.ts'

export const metallbFlags: AddonFlags = {
  implemented: 'ignore-exclude-lb:bool port',
  harmless: `bgp-debounce-timeout frrk8s-namespace health-probe-port=17472 log-level metrics-bind-address metrics-cert-dir metrics-port
    ml-wan-config:bool tls-cipher-suites tls-curve-preferences tls-min-version`,
  unsupported: 'lb-class webhook-mode=enabled',
}

export function serveProbes(host: Host): void {
  for (const port of [Number(addonFlags(host, metallbFlags)['port']) || 7472, 17_472])
    serveHealth(host, port, () => true)
}
