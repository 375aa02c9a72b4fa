/** Names that begin like this are kept for Kubernetes itself. */
export function isSystemNamespace(name: string): boolean {
  return name.startsWith('kube-')
}
