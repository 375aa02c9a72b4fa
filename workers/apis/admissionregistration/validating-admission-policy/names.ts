import { lazyKind } from '../../lazy-kind.ts'

/** CEL rules that admit or reject a request. */
export const validatingAdmissionPolicyKind = lazyKind(
  {
    group: 'admissionregistration.k8s.io',
    kind: 'ValidatingAdmissionPolicy',
    plural: 'validatingadmissionpolicies',
    categories: ['api-extensions'],
    namespaced: false,
    subresources: ['status'],
  },
  () => import('./kind.ts'),
)
