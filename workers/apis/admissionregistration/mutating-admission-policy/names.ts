import { lazyKind } from '../../lazy-kind.ts'

/** CEL mutations that are applied to an object before it is stored. */
export const mutatingAdmissionPolicyKind = lazyKind(
  {
    group: 'admissionregistration.k8s.io',
    kind: 'MutatingAdmissionPolicy',
    plural: 'mutatingadmissionpolicies',
    categories: ['api-extensions'],
    namespaced: false,
  },
  () => import('./kind.ts'),
)
