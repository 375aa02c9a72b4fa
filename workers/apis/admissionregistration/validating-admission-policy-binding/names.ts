import { lazyKind } from '../../lazy-kind.ts'

/** Binds a ValidatingAdmissionPolicy to resources, and sets the actions for a violation. */
export const validatingAdmissionPolicyBindingKind = lazyKind(
  {
    group: 'admissionregistration.k8s.io',
    kind: 'ValidatingAdmissionPolicyBinding',
    plural: 'validatingadmissionpolicybindings',
    categories: ['api-extensions'],
    namespaced: false,
  },
  () => import('./kind.ts'),
)
