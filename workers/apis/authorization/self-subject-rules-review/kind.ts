import { defineImplementation } from '../../lazy-kind.ts'
import type { SelfSubjectRulesReview } from '../types.ts'
import { authorizationSelfSubjectRulesReviewTypes } from './types-table.ts'

export const implementation = defineImplementation<SelfSubjectRulesReview>({
  types: authorizationSelfSubjectRulesReviewTypes,
  defaults: (review) => review,
  strategy: { validate: () => [], validateUpdate: () => [] },
  columns: [],
})
