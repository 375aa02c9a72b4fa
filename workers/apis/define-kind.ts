// A kind's entry point is its `kind.ts`. It defines everything that the API server needs, in order of use: names, schema,
// defaults, strategy (prepare, validate) and table.
import type { FieldError } from '../apimachinery/field-error.ts'
import type { DeleteOptions, ObjectMeta } from '../apimachinery/meta-types.ts'
import type { KubeObject } from '../apimachinery/object.ts'
import type { MergeType } from '../apimachinery/structured-merge/merge-type.ts'
import type { JSONSchemaProps, WebhookConversion } from './apiextensions/types.ts'
import type { Decoded } from './decode.ts'

/** A column of `kubectl get`. Priority 0 is always shown, 1 only by `-o wide`. */
export type Column<T> = {
  /** If empty, rows have the cell but the column definition is omitted. */
  readonly name: string
  readonly type: 'string' | 'integer' | 'number' | 'boolean' | 'date'
  /** `name` for the name column. */
  readonly format?: string
  readonly priority?: 0 | 1
  readonly description?: string
  /** `listed` has the items of the list that is printed, if it is one. */
  cell(object: T, nowMs: number, listed?: readonly T[]): string | number | boolean | null
}

type TableRowCondition = {
  readonly type: string
  readonly status: string
  readonly reason: string
  readonly message: string
}

/** The authenticated user of a request. */
type Requester = {
  readonly name: string
  readonly uid?: string
  readonly groups: readonly string[]
  readonly extra: Readonly<Record<string, readonly string[]>>
}

/** Like rest.RESTCreateStrategy and RESTUpdateStrategy. Objects are immutable: each step returns a new one. */
export type Strategy<T> = {
  /** Drops fields that a client may not set on creation (status), and sets server-managed fields. */
  prepareForCreate?(object: T): T
  /** Records the requesting user in a new object. */
  withRequester?(object: T, requester: Requester): T
  /** Saves memory: returns an equal update whose parts are shared with other objects. */
  intern?(object: T, old: T): T
  /**
   * Preserves the fields that this endpoint may not change (the status, or all but the status) and increments the generation.
   * `now` returns an API timestamp.
   */
  prepareForUpdate?(object: T, old: T, now: () => string): T
  validate(object: T): FieldError[]
  validateUpdate(object: T, old: T): FieldError[]
  /** Lines of the Warning header. */
  warnings?(object: T, old: T | undefined): string[]
  /** Warnings for a deletion with these options. */
  deletionWarnings?(options: DeleteOptions): string[]
  /** A PUT to a name that does not exist creates it. Like AllowCreateOnUpdate. */
  readonly allowCreateOnUpdate?: boolean
  /** A PUT without resourceVersion overwrites. Like AllowUnconditionalUpdate. */
  readonly allowUnconditionalUpdate?: boolean
  /** The grace period of a deletion in seconds. If absent, objects are deleted immediately. Like CheckGracefulDelete. */
  gracePeriodSeconds?(object: T, asked: number | undefined): number
  /** A deletion without a propagation policy orphans the dependents. Like DefaultGarbageCollectionPolicy. */
  readonly orphansDependents?: boolean
}

type Subresource<T> = {
  /** What an update through the subresource may change. */
  readonly strategy: Strategy<T>
}

/** The facts about a kind that are available without its implementation. */
export type KindNames = {
  readonly group: string
  readonly version: string
  readonly kind: string
  /** As in URLs: `deployments`. */
  readonly plural: string
  readonly singular: string
  readonly shortNames: readonly string[]
  readonly categories: readonly string[]
  readonly namespaced: boolean
  readonly verbs: readonly string[]
  /** The writable subresources. */
  readonly subresources: readonly ('approval' | 'scale' | 'status')[]
  /** The etcd key prefix, such as `/registry/minions`. */
  readonly storagePrefix: string
  /** Name of its type in `openapi`: `apps.v1.Deployment`. */
  readonly schema: string
  /** Objects expire after this many seconds (3600 for events). */
  readonly ttlSeconds?: number
  /** Objects are not stored: a create request only returns a response. */
  readonly isVirtual?: boolean
  /** The kind as which etcd stores these objects. Both kinds serve the same objects, in different versions or groups. */
  readonly storedAs?: Kind
}

/** Converts between a served version and the storage version. */
export type Conversion = {
  /** Converts a stored object to this version. */
  fromStorage(object: KubeObject): KubeObject
  toStorage(object: KubeObject): KubeObject
}

/** The code for writing objects of a kind and printing them in tables. */
export type KindImplementation<T> = {
  /** Fills in defaults. Returns the object itself when there is nothing to fill in. `stored` has them already. */
  defaults(object: T, stored?: T): T
  readonly strategy: Strategy<T>
  /** The writable subresources. */
  readonly status?: Subresource<T> | undefined
  readonly approval?: Subresource<T> | undefined
  readonly scale?: Scale<T> | undefined
  readonly columns: readonly Column<T>[]
  /** The sort order of table rows, if it differs from the list order. */
  readonly rowOrder?: ((a: T, b: T) => number) | undefined
  /** Values for field selectors other than metadata.name and metadata.namespace: `spec.nodeName`. */
  readonly selectableFields?: ((object: T) => Readonly<Record<string, string>>) | undefined
  /** Set for a kind that is stored as another kind. */
  readonly conversion?: Conversion | undefined
}

export type Kind<T extends KubeObject = KubeObject> = KindNames &
  KindImplementation<T> & {
    /** The field that watches are indexed by, so that a kubelet's watch does not see every pod. Not for lazy kinds. */
    readonly watchIndex?: string
    /** The conditions of an object's table row. */
    readonly rowConditions?: (object: T) => readonly TableRowCondition[] | undefined
    /** Converts metadata to the internal form, for kinds in which an annotation represents an internal field. */
    readonly innerMetadata?: (metadata: ObjectMeta) => ObjectMeta
    /** Set only for kinds defined by a CustomResourceDefinition. */
    readonly custom?: CustomType
    /** Loads the update validation. If present, it must be awaited before an update. */
    readonly openForUpdate?: () => Promise<unknown>
    /** Only lazy kinds have it: loads the implementation, which cannot be used before; see lazy-kind.ts. */
    readonly open?: () => Promise<KindImplementation<KubeObject>>
    /** Whether a lazy kind's implementation has loaded. */
    readonly isOpen?: boolean
  }

/** The additional properties of a custom kind, whose objects follow an OpenAPI schema instead of the built-in type table. */
export type CustomType = Conversion & {
  readonly listKind: string
  readonly schema: JSONSchemaProps
  readonly mergeType: MergeType
  /** When the CRD was established, or 0. */
  readonly establishedAtMs: number
  /** Whether the CRD is being deleted, which blocks the creation of objects. */
  readonly isTerminating: boolean
  /** The deprecation warning for this version, or ''. */
  readonly deprecation: string
  /** The conversion webhook. It runs before `fromStorage` and `toStorage` apply the schema. */
  readonly webhook: WebhookConversion | undefined
  decode(value: Readonly<Record<string, unknown>>): Decoded
}

/** How `scale` reads and writes a kind. */
export type Scale<T> = {
  /** The path of the desired replica count. The default is `spec.replicas`. */
  readonly path?: readonly string[]
  replicas(object: T): number
  statusReplicas(object: T): number
  /** The selector in its string form. */
  selector(object: T): string
  withReplicas(object: T, replicas: number): T
}

/** Declares a kind; the registry in `kinds.ts` lists it. */
export function defineKind<T extends KubeObject>(kind: GivenNames & Omit<Kind<T>, keyof KindNames | 'open'>): Kind {
  const subresources = (['scale', 'status'] as const).filter((part) => kind[part] !== undefined)
  return { ...(kind as unknown as Kind), ...withUsualNames(kind), subresources }
}

/** The conversion to and from the storage version, or undefined if none is needed. The kind must be loaded. */
export function conversionOf(kind: Kind): Conversion | undefined {
  return kind.custom ?? (kind.storedAs && kind.conversion)
}

/** `apps/v1`, or `v1` for the core group. */
export function apiVersionOf(kind: { readonly group: string; readonly version: string }): string {
  return kind.group === '' ? kind.version : `${kind.group}/${kind.version}`
}

/** Names that have a common default are optional. */
export type GivenNames = Pick<KindNames, 'group' | 'kind' | 'plural' | 'namespaced'> & Partial<KindNames>

const usualVerbs = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch']

export function withUsualNames(given: GivenNames): KindNames {
  const { group, version = 'v1', kind, plural } = given
  return {
    version,
    singular: kind.toLowerCase(),
    shortNames: [],
    categories: [],
    verbs: usualVerbs,
    subresources: [],
    storagePrefix: `/registry/${plural}`,
    // `rbac.authorization.k8s.io` is `rbac` in the table of types.
    schema: `${group === '' ? 'core' : group.split('.')[0]}.${version}.${kind}`,
    ...given,
  }
}
