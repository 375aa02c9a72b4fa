import { defineImplementation } from '../../lazy-kind.ts'
import type { SubjectAccessReview } from '../types.ts'
import { validateWhat, validateWho } from '../validation.ts'
import { authorizationSubjectAccessReviewTypes } from './types-table.ts'

export const implementation = defineImplementation<SubjectAccessReview>({
  types: authorizationSubjectAccessReviewTypes,
  defaults: (review) => review,
  strategy: { validate: ({ spec }) => [...validateWhat(spec), ...validateWho(spec)], validateUpdate: () => [] },
  columns: [],
})
