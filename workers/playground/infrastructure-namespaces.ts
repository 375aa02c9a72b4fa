const pattern =
  /^(kube-.*|local-path-storage|csi-example|(calico|metallb|envoy-gateway)-system|tigera-operator|ingress-nginx|traefik|nginx-gateway)$/

/** A namespace of the cluster itself or of a well-known add-on, rather than of the user's application. */
export function isInfrastructureNamespace(name: string): boolean {
  return pattern.test(name)
}
