import { mapShared, withFields } from '#workers/apimachinery/share.ts'
import { ageColumn, nameColumn } from '../../columns.ts'
import { defineImplementation } from '../../lazy-kind.ts'
import { configurationStrategy } from '../configuration-strategy.ts'
import type { ValidatingWebhookConfiguration } from '../types.ts'
import { defaultWebhook, validateWebhooks } from '../webhook-validation.ts'
import { admissionregistrationValidatingWebhookConfigurationTypes } from './types-table.ts'

export const implementation = defineImplementation<ValidatingWebhookConfiguration>({
  types: admissionregistrationValidatingWebhookConfigurationTypes,
  defaults: (configuration) =>
    configuration.webhooks
      ? withFields(configuration, { webhooks: mapShared(configuration.webhooks, defaultWebhook) })
      : configuration,
  strategy: configurationStrategy('webhooks', ({ webhooks = [] }) => validateWebhooks(webhooks)),
  columns: [
    nameColumn,
    { name: 'Webhooks', type: 'integer', cell: ({ webhooks }) => webhooks?.length ?? 0 },
    ageColumn,
  ],
})
