// Not an upstream plugin: lazily loads the validation rules of rarely used pod fields before a pod or template with
// such a field is validated or gets its defaults.
import { hasRareFields, openRareFieldRules } from '#workers/apis/core/pod/rare-fields.ts'
import type { PodSpec } from '#workers/apis/core/types.ts'
import type { AdmissionPlugin } from './admission.ts'
import { podMakers, templates } from './concerns.ts'

type Part = { readonly [field: string]: Part | undefined }

export const rarePodFields: AdmissionPlugin = {
  name: 'RarePodFields',
  admit: ({ kind, subresource }, object, lookup) => {
    if (subresource === 'status' || !podMakers.has(kind.plural)) return object
    const path = templates[`${kind.group}/${kind.plural}`]
    const template = path?.reduce<Part | undefined>((part, field) => part?.[field], object as unknown as Part)
    const spec = template?.['spec'] as PodSpec | undefined
    if (spec && hasRareFields(spec)) lookup.lazy(openRareFieldRules)
    return object
  },
}
