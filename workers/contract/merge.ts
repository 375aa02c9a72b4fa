// The three-way merge of kubectl apply.

/** The result of `kubectl apply` for each field of an object. */
export type MergeView = {
  /**
   * `client`: kubectl merges, using the last applied configuration. `server`: the API server does, using field
   * ownership.
   */
  readonly way: 'client' | 'server'
  readonly kind: string
  readonly name: string
  /** `next` is a preview of applying the last file again. No request was sent for it. */
  readonly outcome: 'applied' | 'dry-run' | 'refused' | 'next'
  /** The field manager of the apply. */
  readonly manager: string
  /** Excludes the status and the fields that identify the object. */
  readonly fields: readonly MergedField[]
}

export type MergedField = {
  /** A path such as `spec.template.spec.containers[name="web"].image`. `name` is its last segment. */
  readonly path: string
  readonly name: string
  readonly fate: MergeFate
  /** Each value is single-line YAML, and absent if the field is unset. */
  readonly applied?: string
  readonly live?: string
  readonly wanted?: string
  readonly result?: string
  /** The other managers that owned the field before, such as `kubectl-edit` or `kubectl (scale)`. */
  readonly owners: readonly string[]
}

export type MergeFate =
  /** In the file, and new or different from the live value. */
  | 'added'
  | 'changed'
  /** Previously applied, and no longer in the file. */
  | 'removed'
  /** Owned by another manager, so the server rejects the apply. */
  | 'conflict'
  /** It would have changed, but the request was rejected. */
  | 'rejected'
  /** Not in the file, and owned by another manager. */
  | 'kept'
  /** Not in the file, and defaulted by the API server. */
  | 'default'
  | 'same'
