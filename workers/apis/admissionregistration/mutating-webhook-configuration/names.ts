import { lazyKind } from '../../lazy-kind.ts'

/** Webhooks that can modify an object before it is stored. */
export const mutatingWebhookConfigurationKind = lazyKind(
  {
    group: 'admissionregistration.k8s.io',
    kind: 'MutatingWebhookConfiguration',
    plural: 'mutatingwebhookconfigurations',
    categories: ['api-extensions'],
    namespaced: false,
  },
  () => import('./kind.ts'),
)
