import { defineImplementation } from '../../lazy-kind.ts'
import type { TokenReview } from '../types.ts'
import { authenticationTokenReviewTypes } from './types-table.ts'

export const implementation = defineImplementation<TokenReview>({
  types: authenticationTokenReviewTypes,
  defaults: (review) => review,
  strategy: { validate: () => [], validateUpdate: () => [] },
  columns: [],
})
