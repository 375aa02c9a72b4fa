// The API resources of the networking group. They are in a separate module because few clusters run a program that reads them.
import type { Resource } from '../../apimachinery/resource.ts'

const kinds = { group: 'networking.k8s.io', version: 'v1' }

export const ingresses: Resource = { ...kinds, plural: 'ingresses', namespaced: true }
export const ingressClasses: Resource = { ...kinds, plural: 'ingressclasses', namespaced: false }
export const networkPolicies: Resource = { ...kinds, plural: 'networkpolicies', namespaced: true }
