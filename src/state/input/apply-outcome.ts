// What the editor's latest Apply stored. It is forgotten at the user's next input.
import { create } from 'zustand'

export type ApplyCounts = Readonly<Record<'created' | 'configured' | 'unchanged' | 'rejected', number>>

export const useApplyOutcome = create<{ readonly counts: ApplyCounts | undefined }>(() => ({ counts: undefined }))

export function clearApplyOutcome(): void {
  useApplyOutcome.setState({ counts: undefined })
}

export function reportApplyOutcome(counts: ApplyCounts): void {
  useApplyOutcome.setState({ counts })
}
