// Every field of KubeletConfiguration v1beta1.

import { ConfigFields, type Fields } from '../../component-base/config-fields.ts'
import { featureGateError } from '../../component-base/feature-gates.ts'
import { parseDuration } from '../../lib/flags/pflag.ts'
import type { Host } from '../../simulation/host.ts'
import { fieldChoices } from './flag-catalog.ts'

const tables = {
  implemented: `allowedUnsafeSysctls:[]string authentication:object authorization:object cgroupDriver=cgroupfs
    clusterDNS:[]string clusterDomain containerRuntimeEndpoint=unix:///run/containerd/containerd.sock
    enableDebuggingHandlers:bool=true evictionHard:object evictionMaxPodGracePeriod:int32
    evictionPressureTransitionPeriod:duration=5m0s evictionSoft:object evictionSoftGracePeriod:object failSwapOn:bool=true
    featureGates:object healthzBindAddress=127.0.0.1 healthzPort:int32=10248 kubeReserved:object maxPods:int32=110
    mergeDefaultEvictionSettings:bool=false nodeStatusReportFrequency:duration=5m0s nodeStatusUpdateFrequency:duration=10s
    address=0.0.0.0 enableServer:bool=true httpCheckFrequency:duration=20s port:int32=10250 rotateCertificates:bool staticPodURL
    podsPerCore:int32 readOnlyPort:int32 registerWithTaints:[]v1.Taint serializeImagePulls:bool=true serverTLSBootstrap:bool
    staticPodPath syncFrequency:duration=1m0s systemReserved:object tlsCertFile tlsPrivateKeyFile`,
  withoutEffect: `cgroupRoot configMapAndSecretChangeDetectionStrategy=Watch containerLogMaxFiles:int32=5 containerLogMaxSize=10Mi
    containerLogMaxWorkers:int32=1 containerLogMonitorInterval:duration=10s contentType=application/vnd.kubernetes.protobuf
    cpuCFSQuotaPeriod:duration=100ms cpuManagerReconcilePeriod:duration=10s enableContentionProfiling:bool
    enableDebugFlagsHandler:bool=true enableProfilingHandler:bool=true enableSystemLogHandler:bool=true eventBurst:int32=100
    eventRecordQPS:int32=50 failCgroupV1:bool fileCheckFrequency:duration=20s hairpinMode=promiscuous-bridge
    imageGCHighThresholdPercent:int32=85 imageGCLowThresholdPercent:int32=80
    imageMaximumGCAge:duration=0s imageMinimumGCAge:duration=2m0s iptablesDropBit:int32=15 iptablesMasqueradeBit:int32=14
    kernelMemcgNotification:bool kubeAPIBurst:int32=100 kubeAPIQPS:int32=50 kubeletCgroups kubeReservedCgroup logging:object
    makeIPTablesUtilChains:bool=true maxOpenFiles:int64=1000000 memoryThrottlingFactor:float64 oomScoreAdj:int32=-999
    protectKernelDefaults:bool registryBurst:int32=10 registryPullQPS:int32=5
    runtimeRequestTimeout:duration=2m0s seccompDefault:bool=false showHiddenMetricsForVersion
    streamingConnectionIdleTimeout:duration=4h0m0s systemCgroups systemReservedCgroup tlsCipherSuites:[]string tlsMinVersion
    volumePluginDir=/usr/libexec/kubernetes/kubelet-plugins/volume/exec/ volumeStatsAggPeriod:duration=1m0s
    cgroupsPerQOS:bool=true cpuCFSQuota:bool=true cpuManagerPolicy=none cpuManagerPolicyOptions:object
    crashLoopBackOff:object enableControllerAttachDetach:bool=true enableSystemLogQuery:bool=false
    enforceNodeAllocatable:[]string=pods evictionMinimumReclaim:object imagePullCredentialsVerificationPolicy
    imageServiceEndpoint localStorageCapacityIsolation:bool=true maxParallelImagePulls:int32 memoryManagerPolicy=None
    memorySwap:object nodeLeaseDurationSeconds:int32=40 nodeStatusMaxImages:int32=50 podCIDR podLogsDir=/var/log/pods
    podPidsLimit:int64=-1 preloadedImagesVerificationAllowlist:[]string providerID qosReserved:object
    registerNode:bool=true reservedMemory:[]MemoryReservation reservedSystemCPUs resolvConf=/etc/resolv.conf runOnce:bool
    shutdownGracePeriod:duration=0s shutdownGracePeriodByPodPriority:[]ShutdownGracePeriodByPodPriority
    shutdownGracePeriodCriticalPods:duration=0s singleProcessOOMKill:bool staticPodURLHeader:object
    topologyManagerPolicy=none topologyManagerPolicyOptions:object topologyManagerScope=container tracing:object
    userNamespaces:object defaultPodSysctls:object`,
}

/** Other values that mean what the default does. Machines here have no systemd-resolved, whose file kubeadm would name. */
const likeDefault = ['resolvConf="/run/systemd/resolve/resolv.conf"', 'memorySwap={"swapBehavior":"NoSwap"}']

const fields = new ConfigFields('KubeletConfiguration', tables, likeDefault)

export function typeError(file: Fields): string | undefined {
  return fields.typeError(file)
}

/** Reports the fields that have no effect. For a valid file. */
export function reportFields(host: Host, file: Fields, warn: (message: string) => void): void {
  fields.report(host, file, warn)
}

/** Go's cipher suites, with the insecure ones and Kubernetes' older names for ChaCha20. */
const cipherSuite =
  /^TLS_(AES_128_GCM_SHA256|AES_256_GCM_SHA384|CHACHA20_POLY1305_SHA256|(ECDHE_ECDSA|ECDHE_RSA|RSA)_WITH_(AES_128_(CBC_SHA|CBC_SHA256|GCM_SHA256)|AES_256_(CBC_SHA|GCM_SHA384)|RC4_128_SHA)|ECDHE_(ECDSA|RSA)_WITH_CHACHA20_POLY1305(_SHA256)?|(ECDHE_)?RSA_WITH_3DES_EDE_CBC_SHA)$/

/** Why the kubelet exits with these values. For a file without a type error. */
export function valueError(file: Fields): string | undefined {
  const invalid = validationError(file) ?? imageError(file)
  if (invalid) return `failed to validate kubelet configuration, error: ${invalid}`
  const cipher = [file['tlsCipherSuites'] ?? []]
    .flat()
    .map(String)
    .find((name) => !cipherSuite.test(name))
  if (cipher !== undefined)
    return `failed to construct kubelet dependencies: Cipher suite ${cipher} not supported or doesn't exist`
  const version = file['tlsMinVersion'] as string | undefined
  if (version && !/^VersionTLS1[0-3]$/.test(version))
    return `failed to construct kubelet dependencies: unknown tls version "${version}"`
  const reservesCpu = (name: string) => Number.parseFloat(String((file[name] as Fields | undefined)?.['cpu'])) > 0
  const hasReservation = file['reservedSystemCPUs'] || ['kubeReserved', 'systemReserved'].some(reservesCpu)
  if (file['cpuManagerPolicy'] === 'static' && !hasReservation)
    return 'failed to run Kubelet: [cpumanager] unable to determine reserved CPU resources for static policy'
  return undefined
}

function imageError(file: Fields): string | undefined {
  const [high, low] = [
    Number(file['imageGCHighThresholdPercent'] ?? 85),
    Number(file['imageGCLowThresholdPercent'] ?? 80),
  ]
  const highText = `imageGCHighThresholdPercent (--image-gc-high-threshold) ${high}`
  const lowText = `imageGCLowThresholdPercent (--image-gc-low-threshold) ${low}`
  const outside = high < 0 || high > 100 ? highText : low < 0 || low > 100 ? lowText : undefined
  if (outside) return `invalid configuration: ${outside} must be between 0 and 100, inclusive`
  if (low >= high) return `invalid configuration: ${lowText} must be less than ${highText}`
  const pulls = Number(file['maxParallelImagePulls'] ?? 1)
  if (pulls < 1) return `invalid configuration: maxParallelImagePulls ${pulls} must be a positive number`
  // With more than one pull, serializeImagePulls defaults to false.
  if (pulls > 1 && file['serializeImagePulls'] === true)
    return 'invalid configuration: maxParallelImagePulls cannot be larger than 1 unless SerializeImagePulls (--serialize-image-pulls) is set to false'
  return undefined
}

/** Like ValidateKubeletConfiguration. */
function validationError(file: Fields): string | undefined {
  const flagOf = (name: string): string =>
    `${name} (--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)})`
  const port = ['healthzPort', 'port', 'readOnlyPort'].find(
    (name) => Number(file[name]) < 0 || Number(file[name]) > 65_535,
  )
  if (port) return `invalid configuration: ${flagOf(port)} ${Number(file[port])} must be between 0 and 65535, inclusive`
  const count = ['maxPods', 'podsPerCore'].find((name) => Number(file[name]) < 0)
  if (count) return `invalid configuration: ${flagOf(count)} ${Number(file[count])} must not be a negative number`
  const mode = (file['authorization'] as { readonly mode?: string } | undefined)?.mode
  if (mode && mode !== 'Webhook' && mode !== 'AlwaysAllow') return `unknown authorization mode ${mode}`
  const { swapBehavior } = (file['memorySwap'] ?? {}) as Fields
  for (const [name, allowed] of Object.entries(fieldChoices)) {
    const value = name === 'memorySwap.swapBehavior' ? swapBehavior : file[name]
    if (value && !allowed.includes(String(value)))
      return `invalid configuration: ${name} "${String(value)}" must be one of: ${allowed.join(', ')}`
  }
  const durationOf = (name: string): number => parseDuration(String(file[name] ?? '0s')) ?? 0
  if (durationOf('shutdownGracePeriodCriticalPods') > durationOf('shutdownGracePeriod'))
    return 'invalid configuration: shutdownGracePeriodCriticalPods must not be greater than shutdownGracePeriod'
  return featureGateError(Object.entries(file['featureGates'] ?? {}))
}

/** What /configz shows. */
export function withDefaults(file: Fields): Fields {
  return fields.withDefaults(file)
}
