// What the manifest editor, which loads lazily, shares with the rest of the page.
import { create } from 'zustand'
import type { DocumentResult } from '#workers/contract/documents.ts'
import type { AddableKind, DraftFile } from '#workers/contract/drafts.ts'
import type { Variable } from '#workers/contract/experiment.ts'
import { type EditorRequest, enqueueRequest } from '../requests.ts'
import { changeWorkspace, showPanel, showStageOnly } from '../workspace.ts'

export type AppliedFile = { readonly file: string; readonly results: readonly DocumentResult[] }

/** An error of a deployed program. It belongs to any editor that shows `text`. */
type LineError = { readonly text: string; readonly line: number; readonly column: number; readonly message: string }

type Editor = {
  /** The widget has no workspace in which to show a file. */
  readonly hasWorkspace: boolean
  /** Of the open files. */
  readonly names: readonly string[]
  /** The manifests, with the one that is shown first. */
  readonly readDrafts: () => readonly DraftFile[]
  readonly programErrors: readonly LineError[]
  /** What the latest Apply stored, until the user's next input. */
  readonly applied?: AppliedFile | undefined
  /** While any request is unfinished, the editor still shows the previous text, which must not be applied. */
  readonly unfinished: number
  readonly isGalleryOpen: boolean
  /** Opens a lesson from the user's disk. A figure has no lessons, so it copies one like any directory. */
  readonly openLesson?: (source: File | FileSystemDirectoryEntry) => Promise<void>
  /** Set while the tree of files is shown. */
  readonly treeDirectory?: string | undefined
}

export const useEditor = create<Editor>(() => ({
  hasWorkspace: false,
  names: [],
  readDrafts: () => [],
  programErrors: [],
  unfinished: 0,
  isGalleryOpen: false,
}))

export function publishOpenFiles(names: readonly string[], readDrafts: () => readonly DraftFile[]): void {
  useEditor.setState({ hasWorkspace: true, names, readDrafts })
}

/** Moves the cursor to a line of an open file. */
export function showSource(file: string, line: number): void {
  showPanel('right', 'editor')
  enqueueRequest('source', { file, line })
}

/** Shows the home directory, unfolded down to `directory`, or hides it. */
export function showFileTree(directory: string | undefined): void {
  useEditor.setState({ treeDirectory: directory })
}

export function setLessonOpener(openLesson: NonNullable<Editor['openLesson']>): void {
  useEditor.setState({ openLesson })
}

export function reportProgramError(error: LineError): void {
  useEditor.setState(({ programErrors }) => ({ programErrors: [...programErrors, error] }))
}

export function clearProgramError(error: LineError): void {
  useEditor.setState(({ programErrors }) => ({ programErrors: programErrors.filter((one) => one !== error) }))
}

export function clearApplyOutcome(): void {
  useEditor.setState({ applied: undefined })
}

export function reportApplyOutcome(applied: AppliedFile): void {
  useEditor.setState({ applied })
}

/** Opens a live object in the editor, without the fields that the server sets. */
export function editYaml(uid: string): void {
  request({ type: 'edit', uid })
}

/** Puts a new manifest into the editor, fitted to the selected object. The user applies it. */
export function addManifest(kind: AddableKind, selectedUid?: string): void {
  request({ type: 'add', kind, uid: selectedUid })
}

/** Copies the changes that Apply would reset into the shown file. */
export function keepClusterChanges(): void {
  request({ type: 'keep' })
}

/** Writes a value into the object's manifest. The user applies it. */
export function setField(variable: Variable, value: unknown): void {
  request({ type: 'set', variable, value })
}

export function finishEditorRequest(): void {
  useEditor.setState(({ unfinished }) => ({ unfinished: unfinished - 1 }))
}

function request(next: EditorRequest): void {
  useEditor.setState(({ unfinished }) => ({ unfinished: unfinished + 1 }))
  enqueueRequest('editor', next, Number.POSITIVE_INFINITY)
  changeWorkspace({ isStage: false })
  showPanel('right', 'editor')
}

export function openGallery(): void {
  // The editor renders the gallery.
  showStageOnly(false)
  showPanel('right', 'editor')
  useEditor.setState({ isGalleryOpen: true })
}

export function closeGallery(): void {
  useEditor.setState({ isGalleryOpen: false })
}
