// A tab of the editor, as plain data.
import type { ObjectEdit } from '#workers/contract/documents.ts'

export type FileBuffer = {
  readonly id: string
  /** A path, which is relative if it is in the home directory. */
  readonly name: string
  /** A lesson's machine. The default is the laptop. */
  readonly machine?: string | undefined
  readonly text: string
  /** The checksum of the file's text that `text` is an edit of. */
  readonly base?: string | undefined
  /**
   * - `new`: it has no file yet, and takes another name if its own is in use.
   * - `following`: it shows the file's text, also after Undo, until it is edited.
   * - `deleted`: a command has deleted the file, and saving must not bring it back.
   */
  readonly phase?: 'new' | 'following' | 'deleted' | undefined
  /** It was opened from its file, and has not been edited. */
  readonly isViewed?: true | undefined
  /** Of a closed copy: the lesson's page that has replaced this text, and offers it back. */
  readonly replacedOn?: number | undefined
  /** The checksum of the text that a lesson's set-up has left in it. */
  readonly supplied?: string | undefined
  /** The example it came from, or ''. */
  readonly example: string
  /** Whether the user has edited or applied it. An unedited example may be replaced by the next one. */
  readonly kept: boolean
  /** If it shows a live object and no file: the text that it opened with. */
  readonly original?: string
  readonly line: number
  readonly column: number
}

export type SavedFiles = {
  readonly files: readonly FileBuffer[]
  readonly active: string
  /** Closed files that can be reopened, most recent first. */
  readonly closed: readonly FileBuffer[]
}

export const noFiles: SavedFiles = { files: [], active: '', closed: [] }

/** What the editor shows in a cluster that an address describes. */
export const firstExample = 'hello-web.yaml'

export function editOf({ id, original }: FileBuffer): ObjectEdit | undefined {
  return original === undefined ? undefined : { id, original }
}

/** False for an empty file and for an untouched example. */
export function isWorthKeeping(file: FileBuffer): boolean {
  return file.kept && /\S/.test(file.text)
}

/** False also for a tab that only shows its file. */
export function hasTypedText(file: FileBuffer): boolean {
  return isWorthKeeping(file) && !file.isViewed && file.phase !== 'following'
}

/** `web.yaml`, or `web-2.yaml` when that name is taken. */
export function freeName(name: string, files: readonly { readonly name: string }[]): string {
  const taken = new Set(files.map((file) => file.name))
  const [, stem = name, extension = ''] = /^(.+?)(\.[\w]+)?$/.exec(name) ?? []
  let free = name
  for (let n = 2; taken.has(free); n++) free = `${stem}-${n}${extension}`
  return free
}

/** A name that was typed or received, as a path below the home directory without control characters. */
export function fileName(name: string): string {
  const parts = name
    .replace(/[\p{Cc}\p{Cf}]|^~\//gu, '')
    .split(/[/\\]/)
    .map((part) => part.trim().slice(0, 255))
  return parts.filter((part) => !/^\.{0,2}$/.test(part)).join('/') || 'manifest.yaml'
}
