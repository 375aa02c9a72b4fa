/** What kubeadm gives up for, in its words. */
export class KubeadmError extends Error {}

export function fail(message: string): never {
  throw new KubeadmError(message)
}
