// The files in the manifest editor, for features that link to a line. The widget has no workspace in which to show one.
import { create } from 'zustand'

export const useOpenFiles = create<{ readonly hasWorkspace: boolean; readonly names: readonly string[] }>(() => ({
  hasWorkspace: false,
  names: [],
}))

export function publishOpenFiles(names: readonly string[]): void {
  useOpenFiles.setState({ hasWorkspace: true, names })
}
