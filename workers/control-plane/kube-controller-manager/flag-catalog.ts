// The upstream flags of kube-controller-manager that are not implemented.
import type { FlagCatalog } from '../../component-base/flag-catalog.ts'

export const catalog: FlagCatalog = {
  harmless: `allow-metric-labels allow-metric-labels-manifest authentication-skip-lookup:bool
    authentication-token-webhook-cache-ttl authentication-tolerate-lookup-failure:bool
    authorization-webhook-cache-authorized-ttl authorization-webhook-cache-unauthorized-ttl cert-dir
    cluster-name concurrent-cron-job-syncs concurrent-daemonset-syncs concurrent-deployment-syncs
    concurrent-device-taint-eviction-syncs concurrent-disruption-syncs concurrent-endpoint-syncs concurrent-ephemeralvolume-syncs
    concurrent-gc-syncs concurrent-horizontal-pod-autoscaler-syncs concurrent-job-syncs
    concurrent-namespace-syncs concurrent-rc-syncs concurrent-replicaset-syncs
    concurrent-resource-quota-syncs concurrent-resourceclaim-syncs concurrent-service-endpoint-syncs
    concurrent-service-syncs concurrent-serviceaccount-token-syncs concurrent-statefulset-syncs
    concurrent-ttl-after-finished-syncs concurrent-validating-admission-policy-status-syncs
    contention-profiling:bool controller-start-interval disable-http2-serving:bool disabled-metrics
    flex-volume-plugin-dir http2-max-streams-per-connection kube-api-content-type log-flush-frequency
    log-json-info-buffer-size log-json-split-stream:bool log-text-info-buffer-size
    log-text-split-stream:bool min-resync-period mirroring-concurrent-service-endpoint-syncs
    permit-address-sharing:bool permit-port-sharing:bool profiling:bool show-hidden-metrics-for-version
    tls-cipher-suites tls-curve-preferences tls-min-version v vmodule`,
  unsupported: `attach-detach-reconcile-sync-period authorization-always-allow-paths cidr-allocator-type cloud-config
    cluster-signing-kube-apiserver-client-cert-file cluster-signing-kube-apiserver-client-key-file
    cluster-signing-kubelet-client-cert-file cluster-signing-kubelet-client-key-file
    cluster-signing-kubelet-serving-cert-file cluster-signing-kubelet-serving-key-file
    cluster-signing-legacy-unknown-cert-file cluster-signing-legacy-unknown-key-file
    configure-cloud-routes:bool disable-attach-detach-reconcile-sync:bool
    disable-force-detach-on-timeout:bool emulated-version emulation-forward-compatible:bool
    enable-dynamic-provisioning:bool=true enable-garbage-collector:bool=true
    enable-hostpath-provisioner:bool enable-leader-migration:bool endpoint-updates-batch-period
    endpointslice-updates-batch-period external-cloud-volume-plugin feature-gates
    horizontal-pod-autoscaler-cpu-initialization-period horizontal-pod-autoscaler-initial-readiness-delay
    horizontal-pod-autoscaler-tolerance=0.1 leader-elect-resource-lock=leases leader-migration-config
    legacy-service-account-token-clean-up-period logging-format=text max-endpoints-per-slice=100
    min-compatibility-version mirroring-endpointslice-updates-batch-period
    mirroring-max-endpoints-per-subset namespace-sync-period node-cidr-mask-size-ipv4
    node-cidr-mask-size-ipv6 node-startup-grace-period pv-recycler-increment-timeout-nfs
    pv-recycler-minimum-timeout-hostpath pv-recycler-minimum-timeout-nfs
    pv-recycler-pod-template-filepath-hostpath pv-recycler-pod-template-filepath-nfs
    pv-recycler-timeout-increment-hostpath pvclaimbinder-sync-period requestheader-allowed-names
    requestheader-extra-headers-prefix requestheader-group-headers requestheader-uid-headers
    requestheader-username-headers resource-quota-sync-period route-reconciliation-period tls-sni-cert-key`,
}
