// The upstream flags of etcd that are not implemented.
import type { FlagCatalog } from '../../component-base/flag-catalog.ts'

export const catalog: FlagCatalog = {
  harmless: `backend-batch-interval backend-batch-limit bcrypt-cost cipher-suites compact-hash-check-time
    compaction-batch-limit compaction-sleep-interval corrupt-check-time debug:bool downgrade-check-time
    enable-pprof:bool experimental-initial-corrupt-check:bool experimental-watch-progress-notify-interval
    grpc-keepalive-interval grpc-keepalive-min-time grpc-keepalive-timeout log-package-levels logger
    max-concurrent-streams max-snapshots max-wals memory-mlock:bool metrics raft-read-timeout
    raft-write-timeout socket-reuse-address:bool socket-reuse-port:bool tls-max-version tls-min-version
    warning-apply-duration warning-unary-request-duration`,
  unsupported: `auth-token=simple auth-token-ttl auto-tls:bool bootstrap-defrag-threshold-megabytes
    client-cert-allowed-hostname client-cert-file client-crl-file client-key-file config-file cors discovery
    discovery-cacert discovery-cert discovery-dial-timeout discovery-endpoints discovery-fallback
    discovery-insecure-skip-tls-verify:bool discovery-insecure-transport:bool discovery-keepalive-time
    discovery-keepalive-timeout discovery-key discovery-password discovery-proxy discovery-request-timeout
    discovery-srv discovery-srv-name discovery-token discovery-user distributed-tracing-address
    distributed-tracing-instance-id distributed-tracing-sampling-rate distributed-tracing-service-name
    enable-distributed-tracing:bool enable-grpc-gateway:bool enable-log-rotation:bool feature-gates
    host-whitelist initial-election-tick-advance:bool listen-client-http-urls local-address log-format=json
    log-outputs=stderr log-rotation-config-json max-learners peer-auto-tls:bool peer-cert-allowed-cn
    peer-cert-allowed-hostname peer-client-cert-file peer-client-key-file peer-crl-file
    peer-skip-client-san-verification:bool proxy proxy-dial-timeout proxy-failure-wait proxy-read-timeout
    proxy-refresh-interval proxy-write-timeout self-signed-cert-validity set-member-localaddr:bool
    unsafe-no-fsync:bool v2-deprecation wait-cluster-ready-timeout wal-dir`,
}
