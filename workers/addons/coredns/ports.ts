// The ports that a Corefile opens.
export type Ports = {
  readonly dns: readonly number[]
  readonly health: number | undefined
  readonly ready: number | undefined
  readonly metrics: number | undefined
  /** How long the server goes on answering after it was asked to stop. */
  readonly lameduckMs: number
}

/** Those of kubeadm's Corefile, so that boot does not have to parse it. */
export const kubeadmPorts: Ports = { dns: [53], health: 8080, ready: 8181, metrics: 9153, lameduckMs: 5000 }
