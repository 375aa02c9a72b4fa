// Problems of the page itself that put the user's work at risk.
import { create } from 'zustand'

export type PageProblems = {
  /** The last write of the cluster to browser storage failed. */
  readonly isRunUnsaved: boolean
  /** The keys of localStorage whose latest change will not survive a reload. */
  readonly unsavedKeys: readonly string[]
  /** A lazy chunk failed to load, as after a redeploy or when offline. */
  readonly isChunkMissing: boolean
  /** Why the cluster rejected an input that has no other place to show it, or ''. */
  readonly rejection: string
  /** A localized message from a feature whose own text loads lazily, or ''. */
  readonly warning: string
}

export const usePageProblems = create<PageProblems>(() => ({
  isRunUnsaved: false,
  unsavedKeys: [],
  isChunkMissing: false,
  rejection: '',
  warning: '',
}))

/** Browsers share no error type for a failed import, only these words. */
export function isLoadFailure(message: string): boolean {
  return /failed to fetch|dynamically imported module|importing a module script|unable to preload/i.test(message)
}

export function showRejection(rejection: string): void {
  usePageProblems.setState({ rejection })
}

export function dismissRejection(): void {
  usePageProblems.setState({ rejection: '' })
}

export function showWarning(warning: string): void {
  usePageProblems.setState({ warning })
}

export function dismissWarning(): void {
  usePageProblems.setState({ warning: '' })
}

export function markRunUnsaved(isRunUnsaved: boolean): void {
  usePageProblems.setState({ isRunUnsaved })
}

export function reportUnsavedKeys(unsavedKeys: readonly string[]): void {
  if (unsavedKeys.join() !== usePageProblems.getState().unsavedKeys.join()) usePageProblems.setState({ unsavedKeys })
}

export function reportMissingChunk(): void {
  usePageProblems.setState({ isChunkMissing: true })
}

export function dismissMissingChunk(): void {
  usePageProblems.setState({ isChunkMissing: false })
}
