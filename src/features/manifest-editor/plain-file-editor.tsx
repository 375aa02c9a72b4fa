import type { ReactNode } from 'react'
import { useStore } from 'zustand'
import { applyActiveFile } from './apply-results.ts'
import { manifestFiles } from './manifest-files.ts'
import { PlainEditor } from './plain-editor.tsx'

/** The active file, without Monaco. */
export function PlainFileEditor(props: { readonly size: number; readonly onRetry: () => void }): ReactNode {
  const file = useStore(manifestFiles.store, ({ files, active }) => files.find(({ id }) => id === active))
  if (!file) return null
  return (
    <PlainEditor
      key={file.id}
      {...props}
      name={file.name}
      text={file.text}
      onChange={(text) => {
        manifestFiles.edit(file.id, text)
        manifestFiles.save()
      }}
      onApply={(isDryRun) => void applyActiveFile(isDryRun)}
    />
  )
}
