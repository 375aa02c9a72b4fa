// The upstream flags of kubelet that are not implemented.
import type { FlagCatalog } from '../../component-base/flag-catalog.ts'

/** The valid values of configuration fields, which their flags share. */
export const fieldChoices = {
  cpuManagerPolicy: ['none', 'static'],
  memoryManagerPolicy: ['None', 'Static'],
  'memorySwap.swapBehavior': ['NoSwap', 'LimitedSwap'],
  topologyManagerPolicy: ['none', 'best-effort', 'restricted', 'single-numa-node'],
  topologyManagerScope: ['container', 'pod'],
}

export const catalog: FlagCatalog = {
  harmless: `authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
    authorization-webhook-cache-unauthorized-ttl contention-profiling:bool event-burst event-qps
    global-housekeeping-interval housekeeping-interval kube-api-content-type kubelet-cgroups
    log-cadvisor-usage log-flush-frequency log-json-info-buffer-size log-json-split-stream:bool
    log-text-info-buffer-size log-text-split-stream:bool max-open-files oom-score-adj
    pod-infra-container-image registry-burst registry-qps runtime-cgroups
    system-cgroups tls-cipher-suites tls-min-version v vmodule volume-plugin-dir`,
  unsupported: `address=0.0.0.0 application-metrics-count-limit authentication-token-webhook:bool=true
    boot-id-file cgroup-root cgroups-per-qos:bool=true
    container-hints container-log-max-files container-log-max-size containerd
    containerd-namespace cpu-cfs-quota:bool cpu-cfs-quota-period cpu-manager-policy
    cpu-manager-policy-options cpu-manager-reconcile-period enable-controller-attach-detach:bool
    enable-load-reader:bool enable-server:bool=true
    enforce-node-allocatable event-storage-age-limit event-storage-event-limit eviction-minimum-reclaim
    exit-on-lock-contention:bool experimental-allocatable-ignore-eviction:bool experimental-mounter-path
    fail-cgroupv1:bool feature-gates file-check-frequency hairpin-mode
    image-credential-provider-bin-dir
    image-credential-provider-config image-gc-high-threshold image-gc-low-threshold image-service-endpoint
    kernel-memcg-notification:bool kube-api-burst kube-api-qps kube-reserved-cgroup
    local-storage-capacity-isolation:bool lock-file logging-format=text machine-id-file
    make-iptables-util-chains:bool manifest-url-header maximum-dead-containers
    maximum-dead-containers-per-container memory-manager-policy minimum-container-ttl-duration
    minimum-image-ttl-duration node-status-max-images pod-cidr pod-max-pids
    protect-kernel-defaults:bool provider-id qos-reserved register-node:bool=true
    reserved-cpus reserved-memory resolv-conf=/etc/resolv.conf root-dir=/var/lib/kubelet runonce:bool
    runtime-request-timeout seccomp-default:bool storage-driver-buffer-duration storage-driver-db
    storage-driver-host storage-driver-password storage-driver-secure:bool storage-driver-table
    storage-driver-user streaming-connection-idle-timeout system-reserved-cgroup topology-manager-policy
    topology-manager-policy-options topology-manager-scope volume-stats-agg-period`,
  choices: {
    'cpu-manager-policy': fieldChoices.cpuManagerPolicy,
    'memory-manager-policy': fieldChoices.memoryManagerPolicy,
    'topology-manager-policy': fieldChoices.topologyManagerPolicy,
    'topology-manager-scope': fieldChoices.topologyManagerScope,
  },
}
