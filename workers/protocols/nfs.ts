// A stand-in for NFS. Programs read files synchronously, so a client keeps a copy of an export and exchanges changes with the server.

export const nfsPort = 2049

export type NfsEntry = {
  readonly type: 'directory' | 'file' | 'symlink'
  readonly mode: number
  readonly uid: number
  readonly gid: number
  readonly content: string
  /** The size of a file whose content is not kept, such as one that `dd` wrote. */
  readonly sparseBytes?: number
}

/** By path below the mounted directory. A directory comes before its contents. */
export type NfsTree = readonly (readonly [path: string, entry: NfsEntry])[]

/** Without an entry, the path is removed. */
export type NfsChange = { readonly path: string; readonly entry?: NfsEntry; readonly isAppend?: boolean }

export type Nfs = {
  readonly name: 'nfs'
  readonly request:
    | { readonly type: 'exports' }
    | { readonly type: 'sync'; readonly path: string; readonly changes: readonly NfsChange[] }
    /** Opens a stream with an event after each change. */
    | { readonly type: 'watch'; readonly path: string }
  readonly response:
    | { readonly type: 'exports'; readonly exports: readonly { readonly path: string; readonly client: string }[] }
    | { readonly type: 'sync'; readonly tree: NfsTree; readonly isReadOnly: boolean }
    | { readonly type: 'watch' }
    | { readonly type: 'error'; readonly code: 'EACCES' | 'ENOENT' }
  readonly event: { readonly type: 'changed' }
  readonly upload: never
}
