import { create } from 'zustand'
import type { NoEffect } from '#workers/contract/no-effect.ts'

/** The skipped settings of this run that the user has not dismissed. */
export const useNoEffect = create<{ readonly settings: readonly NoEffect[] }>(() => ({ settings: [] }))

export function dismissNoEffect(): void {
  useNoEffect.setState({ settings: [] })
}

export function reportNoEffect(added: readonly NoEffect[], isNewRun: boolean): void {
  useNoEffect.setState(({ settings }) => ({ settings: isNewRun ? added : settings.concat(added) }))
}
