// The upstream flags of kube-proxy that are not implemented.
import type { FlagCatalog } from '../../component-base/flag-catalog.ts'

export const catalog: FlagCatalog = {
  harmless: `conntrack-max-per-core conntrack-min oom-score-adj profiling:bool v vmodule`,
  unsupported: `bind-address cleanup:bool config-sync-period detect-local-mode feature-gates
    healthz-bind-address init-only:bool iptables-min-sync-period iptables-sync-period
    ipvs-strict-arp:bool kube-api-burst kube-api-qps logging-format=text metrics-bind-address
    nodeport-addresses write-config-to`,
}
