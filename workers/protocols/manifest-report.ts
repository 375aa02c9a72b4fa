// What kubectl applied from one file. It is reported as trace state under the topic `manifest`, so that a problem can name its
// line, and so that a rejected document stays known.

export type Rejection = {
  /** kubectl's error. */
  readonly message: string
  /** The first line of the document, and the line at fault, where kubectl knows them. */
  readonly line?: number
  readonly faultLine?: number
  /** Among the file's objects, where each item of a List counts. */
  readonly position?: number
}

export type ManifestReport = {
  /** As given to `-f` or `-k`. */
  readonly file: string
  /** `file` is a directory, and `text` is what Kustomize made of it. */
  readonly isKustomization?: boolean
  readonly text: string
  /** The namespace of documents that name none. */
  readonly namespace: string
  readonly atMs: number
  readonly rejections: readonly Rejection[]
  /** Set if only the objects at these positions were applied. Earlier rejections of the others still hold. */
  readonly positions?: readonly number[] | undefined
}

export function reportedFileName(path: string): string {
  return path.replace(/^(\.|\/home\/user)\//, '')
}
