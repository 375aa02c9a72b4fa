// A machine's files, units and processes.

export type MachineQuery =
  | { readonly type: 'path'; readonly path: string }
  | { readonly type: 'kubeconfig'; readonly path: string }
  | { readonly type: 'image-script' }
  | { readonly type: 'units' }
  | { readonly type: 'processes' }

export type MachineDetails =
  | { readonly type: 'directory'; readonly entries: readonly FileView[]; readonly omitted: number }
  /** Binary, large and special files have no text. */
  | { readonly type: 'file'; readonly text: string | undefined }
  | { readonly type: 'kubeconfig'; readonly namespace: string }
  | { readonly type: 'units'; readonly units: readonly UnitView[] }
  | { readonly type: 'processes'; readonly processes: readonly ProcessView[] }
  /** A bash script that recreates the user's files on another laptop. */
  | { readonly type: 'image-script'; readonly base64: string }
  | { readonly type: 'error'; readonly message: string }

export type FileView = {
  readonly name: string
  readonly type: 'file' | 'directory' | 'symlink' | 'device'
  readonly mode: number
  /** `root:root`. */
  readonly owner: string
  readonly sizeBytes: number
  /** Of a symlink. */
  readonly target?: string
}

export type UnitView = {
  readonly name: string
  readonly description: string
  readonly activeState: string
  readonly subState: string
  readonly enablement: string
  readonly pid?: number
}

/** Listed after its parent, whose depth is one less. */
export type ProcessView = {
  readonly pid: number
  readonly depth: number
  readonly user: string
  readonly command: string
}
