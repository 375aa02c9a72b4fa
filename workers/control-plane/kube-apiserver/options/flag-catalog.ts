// The upstream flags of kube-apiserver that are not implemented.
import type { FlagCatalog } from '#workers/component-base/flag-catalog.ts'

export const defaultPlugins = `NamespaceLifecycle LimitRanger ServiceAccount TaintNodesByCondition PodSecurity Priority
    DefaultTolerationSeconds DefaultStorageClass StorageObjectInUseProtection PersistentVolumeClaimResize
    RuntimeClass CertificateApproval CertificateSigning ClusterTrustBundleAttest
    CertificateSubjectRestriction DefaultIngressClass PodTopologyLabels PodResizeValidator MutatingAdmissionPolicy
    MutatingAdmissionWebhook ValidatingAdmissionPolicy ValidatingAdmissionWebhook ResourceQuota`.split(/\s+/)

export const catalog: FlagCatalog = {
  harmless: `allow-metric-labels allow-metric-labels-manifest audit-log-batch-buffer-size audit-log-batch-max-size
    audit-log-batch-max-wait audit-log-batch-throttle-burst audit-log-batch-throttle-enable:bool
    audit-log-batch-throttle-qps audit-log-compress:bool audit-log-maxage audit-log-mode
    authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
    authorization-webhook-cache-unauthorized-ttl cert-dir contention-profiling:bool
    delete-collection-workers disable-http2-serving:bool disabled-metrics enable-aggregator-routing:bool
    etcd-count-metric-poll-period etcd-db-metric-poll-interval goaway-chance
    http2-max-streams-per-connection lease-reuse-duration-seconds log-flush-frequency
    log-json-info-buffer-size log-json-split-stream:bool log-text-info-buffer-size
    log-text-split-stream:bool max-mutating-requests-inflight max-requests-inflight
    permit-address-sharing:bool permit-port-sharing:bool profiling:bool show-hidden-metrics-for-version
    tls-cipher-suites tls-curve-preferences tls-min-version v vmodule watch-cache:bool watch-cache-sizes`,
  unsupported: `admission-control aggregator-reject-forwarding-redirect:bool
    audit-log-format=json audit-log-truncate-enabled:bool audit-log-truncate-max-batch-size
    audit-log-truncate-max-event-size audit-log-version audit-webhook-batch-buffer-size
    audit-webhook-batch-max-size audit-webhook-batch-max-wait audit-webhook-batch-throttle-burst
    audit-webhook-batch-throttle-enable:bool audit-webhook-batch-throttle-qps audit-webhook-config-file
    audit-webhook-initial-backoff audit-webhook-mode audit-webhook-truncate-enabled:bool
    audit-webhook-truncate-max-batch-size audit-webhook-truncate-max-event-size audit-webhook-version
    authentication-config authentication-token-webhook-config-file authentication-token-webhook-version
    authorization-config authorization-policy-file authorization-webhook-config-file
    authorization-webhook-version coordinated-leadership-lease-duration
    coordinated-leadership-renew-deadline coordinated-leadership-retry-period cors-allowed-origins
    debug-socket-path egress-selector-config-file emulated-version emulation-forward-compatible:bool
    enable-garbage-collector:bool=true enable-logs-handler:bool enable-priority-and-fairness:bool
    endpoint-reconciler-type=lease etcd-healthcheck-timeout etcd-prefix=/registry etcd-readycheck-timeout
    etcd-servers-overrides event-ttl=1h external-hostname feature-gates kubelet-timeout
    kubernetes-service-node-port livez-grace-period logging-format=text max-connection-bytes-per-sec
    min-compatibility-version min-request-timeout oidc-ca-file oidc-client-id oidc-groups-claim
    oidc-groups-prefix oidc-issuer-url oidc-required-claim oidc-signing-algs oidc-username-claim
    oidc-username-prefix peer-advertise-ip peer-advertise-port peer-ca-file request-timeout
    requestheader-uid-headers runtime-config runtime-config-emulation-forward-compatible:bool
    service-account-extend-token-expiration:bool service-account-jwks-uri service-account-lookup:bool=true
    service-account-max-token-expiration service-account-signing-endpoint shutdown-delay-duration
    shutdown-send-retry-after:bool shutdown-watch-termination-grace-period storage-backend=etcd3
    storage-initialization-timeout storage-media-type strict-transport-security-directives tls-sni-cert-key
    token-auth-file tracing-config-file`,
  help: {
    'enable-admission-plugins': `admission plugins that should be enabled in addition to default enabled ones (${defaultPlugins.join(', ')})`,
  },
}
