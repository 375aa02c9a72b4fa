// What the editor asks about the manifests that are being written.
import type { ObjectEdit } from './documents.ts'
import type { StoredField, Variable } from './experiment.ts'

export type AddableKind =
  | 'Pod'
  | 'Deployment'
  | 'StatefulSet'
  | 'DaemonSet'
  | 'Job'
  | 'CronJob'
  | 'Service'
  | 'Ingress'
  | 'NetworkPolicy'
  | 'ConfigMap'
  | 'Secret'
  | 'PersistentVolumeClaim'
  | 'HorizontalPodAutoscaler'
  | 'PodDisruptionBudget'
  | 'Namespace'
  | 'ServiceAccount'

export type DraftFile = { readonly id: string; readonly text: string; readonly edit?: ObjectEdit | undefined }

export type OpenDrafts = {
  /** The file that is shown comes first. */
  readonly files: readonly DraftFile[]
  /** The machine on which root applies them. The default is the laptop's user. */
  readonly login?: string | undefined
}

export type DraftQuery = OpenDrafts & {
  /** Asks only for the completions at this position. Lines and columns count from 1. */
  readonly completeAt?: { readonly line: number; readonly column: number }
  /** Asks only for `documents` and `reverts`. */
  readonly forApply?: true
  /** Asks only for `addTargets`, with this object selected. */
  readonly addTo?: { readonly uid: string | undefined }
}

export type DraftFacts = {
  readonly documents: readonly DocumentFacts[]
  readonly fields: readonly FieldFacts[]
  /** Where the open files define stored objects, by UID. */
  readonly places: Readonly<Record<string, DraftPlace>>
  readonly completions: readonly DraftCompletion[]
  /** The names of the fields that were changed in the cluster, and that applying the shown file would reset. */
  readonly reverts?: readonly string[]
  /** On one line, the innermost field comes first. */
  readonly variables?: readonly VariableLine[]
  /** The name of the workload that Add would fit each kind to. */
  readonly addTargets?: Readonly<Partial<Record<AddableKind, string>>>
}

export type VariableLine = StoredField & { readonly line: number }

export type DraftPlace = { readonly file: string; readonly line: number }

type Lines = {
  readonly line: number
  readonly endLine: number
  /** The keys of what these lines stand for on the diagram. */
  readonly targets: readonly string[]
}

export type DocumentFacts = Lines & {
  readonly status: DraftStatus
  /** The line of a rejected field. */
  readonly faultLine?: number
  readonly addOn?: AddOn | undefined
}

/** An example in `public/manifests`. */
export type AddOn = 'metrics-server' | 'ingress-controller' | 'csi-driver'

export type DraftStatus =
  | { readonly type: 'too-large' }
  /** `namespace` is set if it comes from the context and is not `default`. */
  | { readonly type: 'new'; readonly namespace?: string }
  /** `isAhead`: the diagram shows a moment at which the object was absent or different. */
  | { readonly type: 'same'; readonly isAhead?: true }
  /** `duplicatesIn` names a list in which two items have the same merge key. */
  | { readonly type: 'unknown'; readonly duplicatesIn?: string }
  /** `drifted`: this is the text that was last applied, and the object has changed since. `outdated`: the same, in a tab from Edit YAML, which reverts nothing. */
  | {
      readonly type: 'edited' | 'drifted' | 'outdated'
      readonly changes: readonly FieldChange[]
      readonly replacesPods: boolean
    }
  /** `message` is the API server's. `field` is '' if it names none. */
  | { readonly type: 'rejected'; readonly field: string; readonly message: string }

/** Only short scalars have values, and never those of a Secret. */
export type FieldChange = {
  readonly path: readonly string[]
  readonly live?: string | undefined
  readonly draft?: string | undefined
}

export type FieldFacts = Lines & { readonly hint?: FieldHint | undefined; readonly definition?: Definition | undefined }

export type Definition = { readonly label: string } & (DraftPlace | { readonly uid: string })

export type FieldHint =
  | { readonly type: 'matches' | 'keys'; readonly count: number }
  /** `will-match`: no pod matches yet, but these workloads or drafts do. `other-ports`: the pods declare only these. */
  | { readonly type: 'will-match' | 'container-port' | 'other-ports'; readonly names: readonly string[] }
  | { readonly type: 'no-match'; readonly namespace: string }
  | { readonly type: 'missing'; readonly kind: string }
  | { readonly type: 'exists' | 'drafted' | 'no-key' | 'no-port' | 'template-mismatch' }
  /** `count` is the field's value in the cluster. `extra` counts the pods beyond it, as in a surge. */
  | { readonly type: 'replicas'; readonly count: number; readonly ready: number; readonly extra?: number }
  | { readonly type: 'fits'; readonly among: 'workers' | 'nodes'; readonly nodes: readonly NodeAnswer[] }

/** `plugin` is the scheduler's filter that rejects the node, or '' if the pod fits. */
export type NodeAnswer = { readonly name: string; readonly plugin: string; readonly reasons: readonly string[] }

/** `text` replaces the line from `column` to `endColumn`. `source` names what has this value. */
export type DraftCompletion = {
  readonly text: string
  readonly source: string
  readonly column: number
  readonly endColumn: number
}

export type ManifestRequest = OpenDrafts &
  (
    | { readonly type: 'edit'; readonly uid: string }
    /** Copies the values that Apply would reset into the shown file. */
    | { readonly type: 'keep' }
    /** Writes a value into the open file that has the object, or else into a new one. */
    | { readonly type: 'set'; readonly variable: Variable; readonly value: unknown }
    | { readonly type: 'add'; readonly kind: AddableKind; readonly uid: string | undefined; readonly comment: string }
  )

export type WrittenManifest = {
  /** The open file that `text` replaces. Without one, it is a new file called `name`. */
  readonly file?: string | undefined
  readonly name: string
  readonly text: string
  /** For a new file that starts from a live object: that object's text. */
  readonly original?: string | undefined
  /** For `keep`: the fields that could not be copied. */
  readonly skipped?: readonly string[]
  /** Where the new document starts, or the field that was set. */
  readonly line: number
  /** The workload whose document was edited to use the new object. */
  readonly editedWorkload?: string | undefined
}
