import { buffers } from '../../state/files/buffers.ts'
import { publishOpenFiles } from '../../state/input/editor.ts'
import { openDrafts } from './open-drafts.ts'

/** Saves and publishes the editor's files, also while the editor is hidden. */
export function storeBuffers(): void {
  document.addEventListener('visibilitychange', buffers.save)
  publishNames(buffers.store.getState().files)
  buffers.store.subscribe(({ files }) => publishNames(files))
}

function publishNames(files: readonly { readonly name: string }[]): void {
  publishOpenFiles(
    files.map(({ name }) => name),
    openDrafts,
  )
}
