// The machines of a cluster.

export type MachineRole =
  | 'laptop'
  | 'control-plane'
  | 'worker'
  | 'registry'
  | 'etcd'
  | 'load-balancer'
  | 'visitors'
  /** The provider whose machines the nodes are. */
  | 'cloud'
export type MachineImage = 'debian'
export type TopologyMachine = {
  readonly name: string
  /** For a bare machine, only where the diagram first draws it: what is installed later decides its role. */
  readonly role: MachineRole
  /** Makes it a bare machine: this operating system with swap on, and nothing of Kubernetes. */
  readonly image?: MachineImage
  readonly address: string
  readonly cpuMillis: number
  readonly memoryBytes: number
}
export type Topology = {
  readonly machines: readonly TopologyMachine[]
  /** The minor release on machines that are not bare, such as `1.35`. Default: the newest. */
  readonly kubernetesVersion?: string
}
