// Carries out Add, Edit YAML, Keep and an experiment's Use.
import { writeManifest } from '../../bridge/commands.ts'
import { addText } from '../../i18n/panels/add.ts'
import { textOf } from '../../i18n/text.ts'
import { buffers } from '../../state/files/buffers.ts'
import { editableText } from '../../state/files/line-endings.ts'
import type { EditorRequest } from '../../state/requests.ts'
import { loadCodeEditor } from './code/load-code-editor.ts'
import { openDrafts } from './open-drafts.ts'

/** `line` is where the new document starts in the file that is now shown. */
type Served = { readonly notice: string; readonly line?: number }

let last: Promise<Served> = Promise.resolve({ notice: '' })

/** One at a time, so that each sees the names that the one before has taken. */
export function serveRequest(request: EditorRequest): Promise<Served> {
  last = last
    .then(() => serve(request))
    .catch((error: unknown) => ({
      notice: textOf(addText).failed(error instanceof Error ? error.message : String(error)),
    }))
  return last
}

async function serve(request: EditorRequest): Promise<Served> {
  const text = textOf(addText)
  // Only an edit of Monaco's model can be undone. Without Monaco, the plain editor shows the text.
  const models = await loadCodeEditor().then(
    () => import('./code/editor-models.ts'),
    () => undefined,
  )
  const files = openDrafts()
  const written = await writeManifest(
    request.type === 'add'
      ? { ...request, files, comment: text.comments[request.kind] }
      : { ...request, files: request.type === 'edit' ? [] : files },
  )
  if (!written) return { notice: text.gone }
  const notice = written.editedWorkload ? text.editedWorkload(written.editedWorkload) : ''
  if (written.original !== undefined) {
    buffers.moveCursor(buffers.openLive(written.name, written.text, written.original), written.line, 1)
    return { notice, line: written.line }
  }
  const open = buffers.store.getState().files
  const file = open.find((one) => (written.file ? one.id === written.file : one.text === written.text))
  if (written.file && editableText(file?.text ?? '') !== files.find(({ id }) => id === written.file)?.text)
    return { notice: text.changedMeanwhile }
  if (file) {
    models?.modelOf(file)
    buffers.edit(file.id, written.text)
  }
  if (written.skipped) {
    buffers.save()
    return { notice: written.skipped.length > 0 ? text.notKept(written.skipped.join(', ')) : '' }
  }
  const id = file?.id ?? buffers.add(written.name, written.text)
  buffers.moveCursor(id, written.line, 1)
  buffers.select(id)
  return { notice, line: written.line }
}
