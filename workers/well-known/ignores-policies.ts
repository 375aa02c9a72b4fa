import type { KubeObject } from '../apimachinery/object.ts'

/** Whether this is the first node of a minikube whose `--cni` enforces no NetworkPolicy, as its default does not. */
export function ignoresPolicies({ metadata: { labels, annotations } }: KubeObject): boolean {
  return (
    labels?.['minikube.k8s.io/primary'] === 'true' &&
    /^(auto|true|bridge|kindnet|flannel)$/.test(annotations?.['wheelhouse/cni'] ?? 'auto')
  )
}
