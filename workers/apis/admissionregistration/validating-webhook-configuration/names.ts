import { lazyKind } from '../../lazy-kind.ts'

/** Webhooks that admit or reject a request. */
export const validatingWebhookConfigurationKind = lazyKind(
  {
    group: 'admissionregistration.k8s.io',
    kind: 'ValidatingWebhookConfiguration',
    plural: 'validatingwebhookconfigurations',
    categories: ['api-extensions'],
    namespaced: false,
  },
  () => import('./kind.ts'),
)
