import { type FieldError, forbidden } from '#workers/apimachinery/field-error.ts'
import type { ObjectMeta } from '#workers/apimachinery/meta-types.ts'
import { nameIsDnsSubdomain } from '#workers/apimachinery/name-validation.ts'
import { withFields } from '#workers/apimachinery/share.ts'
import { ageColumn, nameColumn } from '../../columns.ts'
import { defineImplementation } from '../../lazy-kind.ts'
import {
  validateAnnotations,
  validateImmutable,
  validateLabels,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from '../../object-meta-validation.ts'
import { defaultClaimSpec, validateClaimSpec } from '../claim-validation.ts'
import type { ResourceClaimTemplate } from '../types.ts'
import { resourceResourceClaimTemplateTypes } from './types-table.ts'

export const implementation = defineImplementation<ResourceClaimTemplate>({
  types: resourceResourceClaimTemplateTypes,
  defaults: (template) =>
    withFields(template, { spec: withFields(template.spec, { spec: defaultClaimSpec(template.spec.spec) }) }),
  strategy: {
    validate: validateTemplate,
    validateUpdate: (template, old) => [
      ...validateTemplate(template),
      ...validateObjectMetaUpdate(template.metadata, old.metadata),
      ...validateImmutable(template.spec, old.spec, 'spec'),
    ],
  },
  columns: [nameColumn, ageColumn],
})

function validateTemplate({ metadata, spec }: ResourceClaimTemplate): FieldError[] {
  return [
    ...validateObjectMeta(metadata, true, nameIsDnsSubdomain),
    ...validateTemplateMeta(spec.metadata, 'spec.metadata'),
    ...validateClaimSpec(spec.spec, 'spec.spec'),
  ]
}

/** The metadata fields that a template must not set, in the order in which they are reported. */
const own = [
  ...(['name', 'generateName', 'namespace', 'selfLink', 'uid', 'resourceVersion', 'generation'] as const),
  ...(['creationTimestamp', 'deletionTimestamp', 'deletionGracePeriodSeconds'] as const),
  ...(['ownerReferences', 'finalizers', 'managedFields'] as const),
]

/** Like ValidateTemplateObjectMeta. */
function validateTemplateMeta(metadata: Readonly<Record<string, unknown>> & Partial<ObjectMeta> = {}, path: string) {
  const isSet = (value: unknown) => (Array.isArray(value) ? value.length > 0 : Boolean(value))
  return [
    ...validateAnnotations(metadata.annotations, `${path}.annotations`),
    ...validateLabels(metadata.labels, `${path}.labels`),
    ...own
      .filter((field) => isSet(metadata[field]))
      .map((field) => forbidden(`${path}.${field === 'uid' ? 'uID' : field}`, 'cannot be set')),
  ]
}
