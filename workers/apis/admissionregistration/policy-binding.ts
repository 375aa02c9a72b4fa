// What the bindings of validating and mutating policies share: everything except their actions.
import type { FieldError } from '../../apimachinery/field-error.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import { withFields } from '../../apimachinery/share.ts'
import { ageColumn, nameColumn } from '../columns.ts'
import type { KindImplementation } from '../define-kind.ts'
import { configurationStrategy } from './configuration-strategy.ts'
import { defaultMatchResources, validateMatchResources } from './match-validation.ts'
import { paramRefCell, validateParamRef, validatePolicyName } from './policy-validation.ts'
import type { MutatingAdmissionPolicyBindingSpec } from './types.ts'

type Binding = KubeObject & {
  readonly spec: Pick<MutatingAdmissionPolicyBindingSpec, 'matchResources' | 'paramRef' | 'policyName'>
}

/** `validateRest` validates the fields that are specific to this kind of binding. */
export function policyBindingImplementation<T extends Binding>(
  validateRest: (spec: T['spec']) => FieldError[],
): KindImplementation<T> {
  const validateSpec = (spec: T['spec']) => [
    ...validatePolicyName(spec.policyName, 'spec.policyName'),
    ...validateParamRef(spec.paramRef, 'spec.paramRef'),
    ...validateMatchResources(spec.matchResources, 'spec.matchResources'),
    ...validateRest(spec),
  ]
  return {
    defaults: (binding) => {
      const match = binding.spec.matchResources
      if (match === undefined) return binding
      const spec = withFields(binding.spec, { matchResources: defaultMatchResources(match) })
      return spec === binding.spec ? binding : { ...binding, spec }
    },
    strategy: configurationStrategy('spec', ({ spec }) => validateSpec(spec)),
    columns: [
      nameColumn,
      { name: 'PolicyName', type: 'string', cell: ({ spec }) => spec.policyName ?? '' },
      { name: 'ParamRef', type: 'string', cell: ({ spec }) => paramRefCell(spec.paramRef) },
      ageColumn,
    ],
  }
}
