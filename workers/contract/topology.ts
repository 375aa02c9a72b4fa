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
export type TopologyMachine = {
  readonly name: string
  readonly role: MachineRole
  readonly address: string
  readonly cpuMillis: number
  readonly memoryBytes: number
}
export type Topology = { readonly machines: readonly TopologyMachine[] }
