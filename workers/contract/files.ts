// The files that the editor shows. See "Files" in docs/contributing/architecture.md.
import type { Recording, SaveOrigin, SecretList } from './recording.ts'
import type { FigureRun, PresentData, ReleasedValues } from './sharing.ts'

export type FileAddress = {
  /** A path, which is relative if it is in the home directory. */
  readonly name: string
  /** A lesson's machine, where the user is root. The default is the laptop. */
  readonly machine?: string | undefined
}

/** Why the editor cannot show a file. */
export type FileObstacle = 'binary' | 'too-large' | 'unreadable' | 'not-a-file'

/** A directory that is installed as a whole. */
export type FileProject = { readonly type: 'chart' | 'kustomization'; readonly directory: string }

export type DiskFile = {
  /** Differs from the name that was asked for if the file has moved. */
  readonly name: string
  /** Undefined if the file is missing or has an obstacle. */
  readonly text?: string | undefined
  readonly obstacle?: FileObstacle | undefined
  /** What the editor last wrote to this path in this run. */
  readonly saved?: string | undefined
  /** What vi or nano has written since then, in a home directory. */
  readonly typed?: string | undefined
  /** vi or nano has it open. */
  readonly isLocked?: boolean
  readonly project?: FileProject | undefined
}

export type OpenFile = FileAddress & {
  readonly id: string
  /** The page has its last report, and needs another only after a change. */
  readonly isKnown: boolean
  /** The names that it had before it moved, where Undo may put it again. */
  readonly otherNames?: readonly string[] | undefined
  /** Written unless a command has changed the file since it held `base`. With null, it is written anyway. */
  readonly save?:
    | { readonly text: string; readonly base: string | undefined | null; readonly origin?: SaveOrigin }
    | undefined
}

export type FileReport = DiskFile & { readonly id: string; readonly writeError?: string | undefined }

export type ListingQuery = Pick<FileAddress, 'machine'> & {
  /** The directories to list besides the home directory. One below a folded directory is not listed. */
  readonly unfolded: readonly string[]
  readonly knownVersion?: string | undefined
}

/** Dot files and what the machine came with are quiet. */
export type ListedFile = { readonly name: string; readonly isDirectory: boolean; readonly isQuiet: boolean }

export type FileListing = {
  readonly version: string
  /** By path, which is '' for the home directory. */
  readonly directories: ReadonlyMap<string, readonly ListedFile[] | 'unreadable'>
}

export type ExportedFile = {
  /** A directory's ends with a slash. */
  readonly name: string
  /** Like `st_mode`, with the type. */
  readonly mode: number
  /** A link's is its target. Missing if the file is unreadable or too large. */
  readonly content?: Uint8Array
}

export type SharedContents = {
  /** A file on another machine than the laptop is named `MACHINE:PATH`, and a download by its URL. */
  readonly files: readonly { readonly name: string; readonly isDeleted?: boolean }[]
  /** The images that were built or loaded, with the files that they add to their base. */
  readonly images: readonly { readonly name: string; readonly files: readonly string[] }[]
  /** The files and the commands that look as if they held a password, a token or a key. */
  readonly credentials: readonly string[]
}

export type FilesApi = {
  /** Saves what is to be saved, and reports what has changed. Frames then say when any of these files changes again. */
  syncFiles(open: readonly OpenFile[]): Promise<readonly FileReport[]>
  readFiles(files: readonly FileAddress[]): Promise<readonly DiskFile[]>
  /** The files that the run's inputs have put into the home directory, without the hidden directories of tools. */
  userFiles(machine?: string): Promise<readonly string[]>
  /** Undefined if nothing has changed since `knownVersion`. */
  listFiles(query: ListingQuery): Promise<FileListing | undefined>
  /** A file, or a directory with all below it. The home directory comes without its presets and the files of tools. */
  exportFiles(file: FileAddress): Promise<readonly ExportedFile[]>
  /** The newest Helm release of the chart in a directory. */
  chartRelease(directory: FileAddress): Promise<{ readonly name: string; readonly namespace: string } | undefined>
  /** What a recording of the open run gives to its recipient. */
  sharedContents(recording: Recording): Promise<SharedContents>
  secrets(): Promise<SecretList>
  /** The cluster as it is now, with these files of the laptop, for `stagePresent`. */
  present(files: readonly string[]): Promise<PresentData>
  /** A recording of the open run with placeholders for its values, for a figure. */
  figureRun(recording: Recording, released: ReleasedValues): Promise<FigureRun>
}
