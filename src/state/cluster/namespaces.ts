/** The prefix `kube-` is reserved for Kubernetes. */
export function isSystemNamespace(name: string): boolean {
  return name.startsWith('kube-')
}
