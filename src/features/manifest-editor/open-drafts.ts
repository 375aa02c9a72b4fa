import type { DraftFile } from '#workers/contract/drafts.ts'
import { fileSync } from '../../bridge/files/connect-files.ts'
import { buffers } from '../../state/files/buffers.ts'
import { editOf, type FileBuffer } from '../../state/files/file-buffer.ts'
import { editableText } from '../../state/files/line-endings.ts'
import { type FileRole, roleOf } from './file-role.ts'

export function currentRole(file: FileBuffer): FileRole {
  return roleOf(file, fileSync.files.getState()[file.id]?.project)
}

/** The open manifests, with the one that is shown first. */
export function openDrafts(): DraftFile[] {
  const { files, active } = buffers.store.getState()
  return files
    .filter((file) => currentRole(file).type === 'manifest')
    .map((file) => ({ id: file.id, text: editableText(file.text), edit: editOf(file) }))
    .sort((a, b) => Number(b.id === active) - Number(a.id === active))
}
