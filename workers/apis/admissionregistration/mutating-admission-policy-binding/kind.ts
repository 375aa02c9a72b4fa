import { defineImplementation } from '../../lazy-kind.ts'
import { policyBindingImplementation } from '../policy-binding.ts'
import type { MutatingAdmissionPolicyBinding } from '../types.ts'
import { admissionregistrationMutatingAdmissionPolicyBindingTypes } from './types-table.ts'

export const implementation = defineImplementation<MutatingAdmissionPolicyBinding>({
  types: admissionregistrationMutatingAdmissionPolicyBindingTypes,
  ...policyBindingImplementation<MutatingAdmissionPolicyBinding>(() => []),
})
