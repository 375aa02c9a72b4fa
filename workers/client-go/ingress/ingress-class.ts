// Decides whether an Ingress belongs to this controller. Like GetIngressClass in ingress-nginx's store.go.
import type { Ingress, IngressClass } from '../../apis/networking/types.ts'

export type ClassOptions = {
  /** The `spec.controller` of its IngressClasses, such as `k8s.io/ingress-nginx`. */
  readonly controller: string
  /** Its value of the deprecated class annotation, such as `nginx`. */
  readonly annotation: string
  readonly takesThoseWithout: boolean
}

export type Finding = { readonly className: string } | { readonly error: string }

const annotation = 'kubernetes.io/ingress.class'

export function classOf(
  { metadata, spec }: Ingress,
  options: ClassOptions,
  find: (name: string) => IngressClass | undefined,
): Finding {
  if (spec.ingressClassName !== undefined) {
    const found = find(spec.ingressClassName)?.spec.controller === options.controller
    if (found) return { className: spec.ingressClassName }
    return { error: `no object matching key "${spec.ingressClassName}" in local store` }
  }
  const named = metadata.annotations?.[annotation]
  if (named !== undefined) {
    if (named === '' || named === options.annotation) return { className: named }
    return { error: 'ingress class annotation is not equal to the expected by Ingress Controller' }
  }
  return options.takesThoseWithout ? { className: '' } : { error: 'ingress does not contain a valid IngressClass' }
}
