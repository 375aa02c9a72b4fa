import { NotARecording } from '#common/recording/not-a-recording.ts'
import { openRun } from '../../features/sessions/open-run.ts'
import { readSessionFile } from '../../features/sessions/read-session-file.ts'
import { setRunNotice } from '../../state/storage/session.ts'
import { showPanel, useWorkspace } from '../../state/workspace.ts'
import type { Dropped } from '../../ui/dropped-items.ts'

export async function openFolders(items: readonly Dropped[]): Promise<void> {
  // The catalog says why a zip is no lesson.
  if (useWorkspace.getState().overlay === 'lessons' && items[0]?.name.endsWith('.zip')) return openLesson(items[0])
  const { openFiles, offerFolder } = await import('../../features/manifest-editor/open-files.ts')
  const opened = await openFiles(items)
  if (offerFolder(opened) !== '') setRunNotice({ type: 'files', ...opened })
}

export function openManifests(files: readonly File[]): Promise<void> {
  showPanel('right', 'editor')
  return openFolders(files)
}

export async function openLesson(source: Dropped): Promise<void> {
  return (await import('../lessons.ts')).openDropped(source)
}

export async function openRunFile(file: File): Promise<void> {
  try {
    await openRun(readSessionFile(await file.text(), file.name), 'file')
  } catch (error) {
    if (!(error instanceof NotARecording)) throw error
    setRunNotice({ type: 'unreadable', from: 'file', at: error.message })
  }
}
