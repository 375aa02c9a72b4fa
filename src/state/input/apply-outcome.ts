// What the editor's latest Apply stored. It is forgotten at the user's next input.
import { create } from 'zustand'
import type { DocumentResult } from '#workers/contract/documents.ts'

export type AppliedFile = { readonly file: string; readonly results: readonly DocumentResult[] }

export const useApplyOutcome = create<{ readonly applied: AppliedFile | undefined }>(() => ({ applied: undefined }))

export function clearApplyOutcome(): void {
  useApplyOutcome.setState({ applied: undefined })
}

export function reportApplyOutcome(applied: AppliedFile): void {
  useApplyOutcome.setState({ applied })
}
