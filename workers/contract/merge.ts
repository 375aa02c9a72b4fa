// The three-way merge of kubectl apply.

/** What `kubectl apply` makes of an object, field by field. */
export type MergeView = {
  /** Who merges: kubectl, with what was applied last, or the API server, by who owns which field. */
  readonly way: 'client' | 'server'
  readonly kind: string
  readonly name: string
  /** `next`: nothing was sent; it is what applying the last file again would do. */
  readonly outcome: 'applied' | 'dry-run' | 'refused' | 'next'
  /** As the fields of the object know who applies. */
  readonly manager: string
  /** Fields of the status and those that name the object are left out. */
  readonly fields: readonly MergedField[]
}

export type MergedField = {
  /** `spec.template.spec.containers[name="web"].image`, and the last step of it. */
  readonly path: string
  readonly name: string
  readonly fate: MergeFate
  /** Values as YAML writes them in one line; absent where there is none. */
  readonly applied?: string
  readonly live?: string
  readonly wanted?: string
  readonly result?: string
  /** Who else owned it before: `kubectl-edit`, `kubectl (scale)`. */
  readonly owners: readonly string[]
}

export type MergeFate =
  /** In the file, and another than it was, or new. */
  | 'added'
  | 'changed'
  /** It had been applied and is not in the file any more. */
  | 'removed'
  /** Somebody else owns it: the server refuses. */
  | 'conflict'
  /** It would have changed, but the request was rejected. */
  | 'rejected'
  /** Not in the file, but somebody else's. */
  | 'kept'
  /** Not in the file, and filled in by the API server. */
  | 'default'
  | 'same'
