import { defineImplementation } from '../../lazy-kind.ts'
import type { SelfSubjectReview } from '../types.ts'
import { authenticationSelfSubjectReviewTypes } from './types-table.ts'

export const implementation = defineImplementation<SelfSubjectReview>({
  types: authenticationSelfSubjectReviewTypes,
  defaults: (review) => review,
  strategy: { validate: () => [], validateUpdate: () => [] },
  columns: [],
})
