import { create } from 'zustand'
import type { ExamLink } from '../../../../lesson/exam-draws/exam-link.ts'

export type CatalogState = {
  /** `site`, `incidents`, `exam`, `imports`, `homework` or `results`. */
  readonly tab: string
  readonly problem: string | undefined
  /** A URL on another site, which the user has yet to confirm. */
  readonly unconfirmedUrl: string | undefined
  /** An import that is under way. */
  readonly loading: { readonly files: number; cancel(): void } | undefined
  readonly examLink: ExamLink | undefined
}

export const useCatalog = create<CatalogState>(() => ({
  tab: 'site',
  problem: undefined,
  unconfirmedUrl: undefined,
  loading: undefined,
  examLink: undefined,
}))
