import { lazyKind } from '../../lazy-kind.ts'

/** Binds a MutatingAdmissionPolicy to resources. */
export const mutatingAdmissionPolicyBindingKind = lazyKind(
  {
    group: 'admissionregistration.k8s.io',
    kind: 'MutatingAdmissionPolicyBinding',
    plural: 'mutatingadmissionpolicybindings',
    categories: ['api-extensions'],
    namespaced: false,
  },
  () => import('./kind.ts'),
)
