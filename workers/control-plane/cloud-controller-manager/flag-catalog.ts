// The upstream flags of cloud-controller-manager that are not implemented.
import type { FlagCatalog } from '../../component-base/flag-catalog.ts'

export const catalog: FlagCatalog = {
  harmless: `allow-metric-labels allow-metric-labels-manifest authentication-skip-lookup:bool
    authentication-token-webhook-cache-ttl authentication-tolerate-lookup-failure:bool
    authorization-webhook-cache-authorized-ttl authorization-webhook-cache-unauthorized-ttl cert-dir
    cluster-name concurrent-node-status-updates concurrent-node-syncs concurrent-service-syncs
    contention-profiling:bool controller-start-interval disable-http2-serving:bool disabled-metrics
    http2-max-streams-per-connection kube-api-content-type log-flush-frequency log-json-info-buffer-size
    log-json-split-stream:bool log-text-info-buffer-size log-text-split-stream:bool min-resync-period
    permit-address-sharing:bool permit-port-sharing:bool profiling:bool show-hidden-metrics-for-version
    tls-cipher-suites tls-curve-preferences tls-min-version v vmodule`,
  unsupported: `allocate-node-cidrs:bool allow-untagged-cloud:bool authorization-always-allow-paths cidr-allocator-type
    cluster-cidr controllers enable-leader-migration:bool external-cloud-volume-plugin feature-gates
    leader-elect-resource-lock=leases leader-migration-config logging-format=text node-sync-period
    requestheader-allowed-names requestheader-extra-headers-prefix requestheader-group-headers
    requestheader-uid-headers requestheader-username-headers route-reconciliation-period tls-sni-cert-key
    use-service-account-credentials:bool webhook-bind-address webhook-cert-dir webhook-secure-port
    webhook-tls-cert-file webhook-tls-private-key-file webhooks`,
}
