import { lazyKind } from '../../lazy-kind.ts'

/** Rules, written in CEL, on what a change may be. */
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
