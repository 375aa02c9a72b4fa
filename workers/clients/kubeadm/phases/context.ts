// What a kubeadm phase works with. Phases only touch `files`, so presets, typed commands and dry runs share them.

export const kubernetesDirectory = '/etc/kubernetes'
export const manifestDirectory = `${kubernetesDirectory}/manifests`

/** ClusterConfiguration and InitConfiguration, flattened. */
export type KubeadmConfig = {
  readonly nodeName: string
  readonly advertiseAddress: string
  readonly bindPort: number
  /** `host:port` at which clients reach the control plane. */
  readonly controlPlaneEndpoint: string
  readonly kubernetesVersion: string
  readonly certificatesDir: string
  readonly kubeconfigDir: string
  readonly certSans: readonly string[]
  readonly serviceSubnet: string
  readonly podSubnet: string
  readonly dnsDomain: string
  /** Client URLs; empty if etcd runs on the control plane nodes. */
  readonly externalEtcd: readonly string[]
  readonly isCloudExternal: boolean
}

export const defaultConfig = {
  bindPort: 6443,
  certificatesDir: `${kubernetesDirectory}/pki`,
  kubeconfigDir: kubernetesDirectory,
  certSans: [],
  serviceSubnet: '10.96.0.0/12',
  podSubnet: '',
  dnsDomain: 'cluster.local',
  externalEtcd: [],
  isCloudExternal: false,
} satisfies Partial<KubeadmConfig>

export type PhaseContext = {
  readonly config: KubeadmConfig
  readonly files: { get(path: string): string | undefined; set(path: string, text: string): unknown }
  /** Unix time. Together with the node name it also seeds new keys. */
  readonly nowMs: number
  /** Makes the cluster CA's key, and so the hash that users type to join, independent of the time. */
  readonly caSeed?: () => string
  /** Defaults to one year, and ten for a CA. */
  readonly validityMs?: { readonly ca: number; readonly leaf: number }
  readonly print: (line: string) => void
}
