import { create } from 'zustand'
import type { NoEffect } from '../../../workers/contract/no-effect.ts'

/** The skipped settings of this run that the user has not dismissed. */
export const useNoEffect = create<{ readonly settings: readonly NoEffect[] }>(() => ({ settings: [] }))
