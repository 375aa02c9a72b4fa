import { create } from 'zustand'

/** The IDs of the manifests that were last opened together. */
export const useFileBatch = create<{ readonly ids: readonly string[] }>(() => ({ ids: [] }))

export function rememberBatch(ids: readonly string[]): void {
  useFileBatch.setState({ ids })
}
