// The kubeadm configuration API, as far as it is supported. The types cover v1beta2 to v1beta4.
import type { Taint } from '#workers/apis/core/types.ts'

export type Mapping = Readonly<Record<string, unknown>>

/** A list since v1beta4, and a map before. */
export type ExtraArgs = readonly { readonly name: string; readonly value: string }[] | Readonly<Record<string, string>>

export type Component = {
  readonly extraArgs?: ExtraArgs
  readonly extraEnvs?: readonly Mapping[]
  readonly extraVolumes?: readonly {
    readonly name: string
    readonly hostPath: string
    readonly mountPath: string
    readonly readOnly?: boolean
    readonly pathType?: string
  }[]
}

export type ImageChoice = { readonly imageRepository?: string; readonly imageTag?: string }

export type ClusterConfiguration = {
  readonly apiVersion: string
  readonly kind: string
  readonly apiServer?: Component & { readonly certSANs?: readonly string[]; readonly timeoutForControlPlane?: string }
  readonly caCertificateValidityPeriod?: string
  readonly certificateValidityPeriod?: string
  readonly certificatesDir: string
  readonly clusterName: string
  readonly controlPlaneEndpoint?: string
  readonly controllerManager?: Component
  readonly dns?: ImageChoice & { readonly disabled?: boolean }
  readonly etcd: {
    readonly local?: Component & ImageChoice & { readonly dataDir?: string }
    readonly external?: {
      readonly endpoints?: readonly string[]
      readonly caFile?: string
      readonly certFile?: string
      readonly keyFile?: string
    }
  }
  readonly imageRepository: string
  readonly kubernetesVersion: string
  readonly networking: { readonly dnsDomain: string; readonly podSubnet?: string; readonly serviceSubnet: string }
  readonly proxy?: { readonly disabled?: boolean }
  readonly scheduler?: Component
}

export type BootstrapToken = {
  readonly token?: string
  readonly description?: string
  readonly ttl?: string
  readonly usages?: readonly string[]
  readonly groups?: readonly string[]
}

type ApiEndpoint = { readonly advertiseAddress?: string; readonly bindPort?: number }

export const defaultTimeouts = {
  controlPlaneComponentHealthCheck: '4m0s',
  discovery: '5m0s',
  etcdAPICall: '2m0s',
  kubeletHealthCheck: '4m0s',
  kubernetesAPICall: '1m0s',
  tlsBootstrap: '5m0s',
  upgradeManifests: '5m0s',
} as const

/** The union of InitConfiguration and JoinConfiguration. */
export type NodeConfiguration = {
  readonly nodeRegistration?: {
    readonly name?: string
    readonly criSocket?: string
    readonly ignorePreflightErrors?: readonly string[]
    readonly imagePullPolicy?: string
    readonly kubeletExtraArgs?: ExtraArgs
    readonly taints?: readonly Taint[]
  }
  readonly dryRun?: boolean
  readonly skipPhases?: readonly string[]
  readonly timeouts?: { readonly [name in keyof typeof defaultTimeouts]?: string }
  readonly bootstrapTokens?: readonly BootstrapToken[]
  readonly certificateKey?: string
  readonly localAPIEndpoint?: ApiEndpoint
  readonly controlPlane?: { readonly certificateKey?: string; readonly localAPIEndpoint?: ApiEndpoint }
  readonly discovery?: {
    readonly bootstrapToken?: {
      readonly apiServerEndpoint?: string
      readonly caCertHashes?: readonly string[]
      readonly token?: string
      readonly unsafeSkipCAVerification?: boolean
    }
    readonly file?: { readonly kubeConfigPath?: string }
    readonly timeout?: string
    readonly tlsBootstrapToken?: string
  }
}

/** Everything that configures one kubeadm command. */
export type Settings = {
  readonly cluster: ClusterConfiguration
  readonly node: NodeConfiguration
  /** Fields of the KubeletConfiguration and the KubeProxyConfiguration that replace kubeadm's own. */
  readonly kubelet?: Mapping | undefined
  readonly proxy?: Mapping | undefined
}
