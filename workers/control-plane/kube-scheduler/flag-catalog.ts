// The upstream flags of kube-scheduler that are not implemented.
import type { FlagCatalog } from '../../component-base/flag-catalog.ts'

export const catalog: FlagCatalog = {
  harmless: `allow-metric-labels allow-metric-labels-manifest authentication-skip-lookup:bool
    authentication-token-webhook-cache-ttl authentication-tolerate-lookup-failure:bool
    authorization-webhook-cache-authorized-ttl authorization-webhook-cache-unauthorized-ttl cert-dir
    contention-profiling:bool disable-http2-serving:bool disabled-metrics http2-max-streams-per-connection
    kube-api-content-type log-flush-frequency log-json-info-buffer-size log-json-split-stream:bool
    log-text-info-buffer-size log-text-split-stream:bool permit-address-sharing:bool
    permit-port-sharing:bool profiling:bool show-hidden-metrics-for-version tls-cipher-suites
    tls-curve-preferences tls-min-version v vmodule`,
  unsupported: `authorization-always-allow-paths emulated-version emulation-forward-compatible:bool feature-gates
    leader-elect-resource-lock=leases logging-format=text min-compatibility-version
    pod-max-in-unschedulable-pods-duration requestheader-allowed-names requestheader-extra-headers-prefix
    requestheader-group-headers requestheader-uid-headers requestheader-username-headers tls-sni-cert-key
    write-config-to`,
}
