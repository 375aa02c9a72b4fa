// Tracks field ownership (managedFields) by comparing the live object with the written one. A manager that changes a
// field takes it from all others. Objects that are written alike share their field sets. Like
// apimachinery/pkg/util/managedfields.
import { interned } from '#workers/apimachinery/interned.ts'
import type { ManagedFieldsEntry } from '#workers/apimachinery/meta-types.ts'
import type { KubeObject } from '#workers/apimachinery/object.ts'
import { joined } from '#workers/apimachinery/share.ts'
import {
  emptySet,
  type FieldSet,
  fieldSet,
  leafSet,
  readFieldSet,
} from '#workers/apimachinery/structured-merge/field-set.ts'
import { emptyStruct, type MapType } from '#workers/apimachinery/structured-merge/merge-type.ts'
import { apiVersionOf, type Kind } from '#workers/apis/define-kind.ts'
import { type ChangeIn, changesOf, mergeTypeOfKind } from './field-changes.ts'
import {
  creationEntries,
  creationStep,
  type Endpoint,
  fieldsOf,
  mayOwn,
  type Step,
  steppedEntry,
  updateStep,
} from './pending-entry.ts'

export type ManagedFields = readonly ManagedFieldsEntry[]

export type ManagedBy = {
  readonly manager: string
  readonly subresource: string
  readonly time: string
}

/** The fields that no manager owns, because they identify the object or the server sets them. Like stripMetaManager. */
const serverOwned = setOf([
  ['apiVersion'],
  ['kind'],
  ...[
    'name',
    'namespace',
    'creationTimestamp',
    'selfLink',
    'uid',
    'generation',
    'managedFields',
    'resourceVersion',
  ].map((field) => ['metadata', field]),
])

/** The fields besides `status` that a kind's main endpoint ignores. Like the strategies' GetResetFields. */
const keptByObject: Readonly<Record<string, readonly (readonly string[])[]>> = {
  'certificates.v1.CertificateSigningRequest': [['spec']],
}

/** The fields besides `spec` that a kind's status endpoint ignores. Like the strategies' GetResetFields. */
const keptByStatus: Readonly<Record<string, readonly (readonly string[])[]>> = {
  'apiextensions.v1.CustomResourceDefinition': [['metadata']],
  'apps.v1.Deployment': [['metadata', 'labels']],
  'core.v1.Pod': [
    ['metadata', 'deletionTimestamp'],
    ['metadata', 'ownerReferences'],
  ],
}

/** Beyond this many Update entries, the oldest are merged. */
const maxUpdaters = 10
const bucketManager = 'ancient-changes'

/**
 * The entries after `by` has changed `live` (undefined for a creation) into `sent`. For common, high-volume writes, the
 * field sets are computed lazily, when the entries are read. Like FieldManager.Update.
 */
export function updatedManagedFields(
  kind: Kind,
  by: ManagedBy,
  live: KubeObject | undefined,
  sent: KubeObject,
): ManagedFields | undefined {
  const entries = entriesBefore(live, sent, by.subresource)
  if (entries === undefined || (entries.length === 0 && live !== undefined)) return undefined
  return pendingEntries(kind, by, entries, live, sent) ?? comparedEntries(kind, by, entries, live ?? emptyStruct, sent)
}

/** Like `updatedManagedFields`, but always computed eagerly. */
export function comparedManagedFields(
  kind: Kind,
  by: ManagedBy,
  live: KubeObject,
  sent: KubeObject,
): ManagedFields | undefined {
  const entries = entriesBefore(live, sent, by.subresource)
  if (entries === undefined || entries.length === 0) return undefined
  return comparedEntries(kind, by, entries, live, sent)
}

/** The lazy fast path. Returns undefined if the write needs a full comparison. */
function pendingEntries(
  kind: Kind,
  by: ManagedBy,
  entries: ManagedFields,
  live: KubeObject | undefined,
  sent: KubeObject,
): ManagedFields | undefined {
  const endpoint = endpointOf(kind, by.subresource)
  if (endpoint === undefined) return undefined
  if (live === undefined) {
    const step = entries.length === 0 ? creationStep(endpoint, sent) : undefined
    return step && creationEntries(endpoint.owner(by.manager), by.time, step)
  }
  const step = updateStep(endpoint, live, sent)
  if (step === undefined) return undefined
  const owner = endpoint.owner(by.manager)
  let before: ManagedFieldsEntry | undefined
  const others: ManagedFieldsEntry[] = []
  for (const entry of entries) {
    if (isSameOwner(entry, owner)) before = entry
    else if (mayOwn(entry, step.field)) return undefined
    else others.push(entry)
  }
  if (before === undefined && others.length >= maxUpdaters) return undefined
  const last = others.at(-1)
  const stepped = steppedEntry(owner, by.time, before, step)
  // The array is stored with the object, so use concat: push would allocate spare capacity.
  const updated = others.concat([stepped])
  // The newest entry nearly always sorts last.
  return last === undefined || compareEntries(last, stepped) <= 0 ? updated : sortedEntries(updated)
}

function comparedEntries(
  kind: Kind,
  by: ManagedBy,
  entries: ManagedFields,
  live: object,
  sent: KubeObject,
): ManagedFields | undefined {
  const ignored = endpointOf(kind, by.subresource)?.ignored ?? ignoredSet(kind, by.subresource)
  const changeIn = changesOf(kind, ignored, live, sent)
  const { changed, removed } = changeIn(apiVersionOf(kind))
  if (changed.isEmpty && removed.isEmpty) return entries.length === 0 ? undefined : entries
  const updated = cappedEntries(bookChange(entries, ownEntry(kind, by), changeIn))
  if (updated.length === 0) return undefined
  // The nodes that renew their Leases in one second have equal entries, and etcd keeps every version for minutes.
  return kind.plural === 'leases' ? interned(sortedEntries(updated)) : sortedEntries(updated)
}

/**
 * The entries to start from: the request's if they are valid, and otherwise the existing ones. Undefined if the request
 * resets them with an empty list or an empty entry.
 */
function entriesBefore(live: KubeObject | undefined, sent: KubeObject, subresource: string): ManagedFields | undefined {
  const known = live?.metadata.managedFields
  const asked = sent.metadata.managedFields
  if (subresource !== '' || asked === undefined || asked === known) return known ?? []
  const isReset = asked.length === 0 || (asked.length === 1 && Object.keys(asked[0] ?? {}).length === 0)
  // A new object has nothing to reset.
  if (isReset) return live === undefined ? [] : undefined
  return asked.every(isReadable) ? asked : (known ?? [])
}

function isReadable({ operation, apiVersion, fieldsType, fieldsV1 }: ManagedFieldsEntry): boolean {
  if ((operation !== 'Apply' && operation !== 'Update') || !apiVersion || fieldsType !== 'FieldsV1') return false
  return readFieldSet(fieldsV1 ?? {}) !== undefined
}

/** Has no fields yet. Its keys are in the order of a PendingEntry, since only earlier reads decide which of the two a write gets. */
export function ownEntry(kind: Kind, { manager, subresource, time }: ManagedBy): ManagedFieldsEntry {
  return {
    manager: manager || 'unknown',
    operation: 'Update',
    apiVersion: apiVersionOf(kind),
    time,
    fieldsType: 'FieldsV1',
    fieldsV1: emptySet.fieldsV1,
    ...(subresource === '' ? undefined : { subresource }),
  }
}

/** Moves the changed fields from all other managers to `own`. Removed fields are dropped from every entry. */
export function bookChange(entries: ManagedFields, own: ManagedFieldsEntry, changeIn: ChangeIn): ManagedFieldsEntry[] {
  const kept: ManagedFieldsEntry[] = []
  const ownChange = changeIn(own.apiVersion)
  let before = emptySet
  for (const entry of entries) {
    const set = fieldsOf(entry)
    const isOwn = isSameOwner(entry, own)
    const { changed, removed } = isOwn ? ownChange : changeIn(entry.apiVersion)
    if (isOwn) before = set.difference(removed)
    const left = isOwn && !changed.isEmpty ? emptySet : set.difference(changed).difference(removed)
    if (!left.isEmpty) kept.push(left === set ? entry : { ...entry, fieldsV1: left.fieldsV1 })
  }
  if (!ownChange.changed.isEmpty) kept.push(joined(own, { fieldsV1: before.union(ownChange.changed).fieldsV1 }))
  return kept
}

/** An Apply entry is identified without its API version. Like BuildManagerIdentifier. */
export function isSameOwner(a: ManagedFieldsEntry, b: ManagedFieldsEntry): boolean {
  return (
    a.manager === b.manager &&
    a.operation === b.operation &&
    (a.operation === 'Apply' || a.apiVersion === b.apiVersion) &&
    (a.subresource ?? '') === (b.subresource ?? '')
  )
}

/** The precomputed data for writes through one endpoint of a kind. */
class KnownEndpoint implements Endpoint {
  readonly type: MapType
  readonly ignored: FieldSet
  readonly ignoredFields: ReadonlySet<string>
  readonly creations: Step[] = []
  readonly #kind: Kind
  readonly #subresource: string
  readonly #owners = new Map<string, ManagedFieldsEntry>()

  constructor(kind: Kind, subresource: string, type: MapType) {
    this.#kind = kind
    this.#subresource = subresource
    this.type = type
    this.ignored = ignoredSet(kind, subresource)
    this.ignoredFields = new Set([...type.fields.keys()].filter((name) => this.ignored.child(`f:${name}`).isMember))
  }

  /** A template entry for the manager, without fields. */
  owner(manager: string): ManagedFieldsEntry {
    let owner = this.#owners.get(manager)
    if (owner === undefined) {
      owner = ownEntry(this.#kind, { manager, subresource: this.#subresource, time: '' })
      if (this.#owners.size >= maxOwners) this.#owners.clear()
      this.#owners.set(manager, owner)
    }
    return owner
  }
}

const maxOwners = 1_000
const endpoints = new WeakMap<Kind, Map<string, KnownEndpoint>>()

function endpointOf(kind: Kind, subresource: string): KnownEndpoint | undefined {
  let ofKind = endpoints.get(kind)
  const found = ofKind?.get(subresource)
  if (found !== undefined) return found
  const type = mergeTypeOfKind(kind)
  if (type.kind !== 'map') return undefined
  const made = new KnownEndpoint(kind, subresource, type)
  if (ofKind === undefined) {
    ofKind = new Map()
    endpoints.set(kind, ofKind)
  }
  ofKind.set(subresource, made)
  return made
}

/** The fields that an endpoint never changes, and those that no manager owns. */
export function ignoredSet(kind: Kind, subresource: string): FieldSet {
  return serverOwned.union(setOf(resetFields(kind, subresource)))
}

function resetFields(kind: Kind, subresource: string): readonly (readonly string[])[] {
  if (subresource !== 'status' && subresource !== 'approval')
    return [...(kind.subresources.includes('status') ? [['status']] : []), ...(keptByObject[kind.schema] ?? [])]
  return [['spec'], ...(kind.custom ? [['metadata']] : (keptByStatus[kind.schema] ?? []))]
}

function setOf(paths: readonly (readonly string[])[]): FieldSet {
  let all = emptySet
  for (const path of paths) {
    let set = leafSet
    for (const name of [...path].reverse()) set = fieldSet(false, new Map([[`f:${name}`, set]]))
    all = all.union(set)
  }
  return all
}

/** Merges the oldest updates of each version into one entry. Like capManagersManager. */
function cappedEntries(entries: ManagedFieldsEntry[]): ManagedFieldsEntry[] {
  const updaters = entries.filter(({ operation }) => operation === 'Update')
  let left = updaters.length
  if (left <= maxUpdaters) return entries
  const oldest = updaters.sort((a, b) => compareText(a.time, b.time) || compareText(identifier(a), identifier(b)))
  const first = new Map<string, ManagedFieldsEntry>()
  const kept = new Set(entries)
  for (const entry of oldest) {
    if (left <= maxUpdaters) break
    const { apiVersion = '' } = entry
    const bucket = first.get(apiVersion)
    if (bucket === undefined) {
      first.set(apiVersion, entry)
      continue
    }
    const merged = {
      ...bucket,
      manager: bucketManager,
      time: entry.time,
      subresource: undefined,
      fieldsV1: fieldsOf(entry).union(fieldsOf(bucket)).fieldsV1,
    }
    kept.delete(bucket)
    kept.delete(entry)
    kept.add(merged)
    first.set(apiVersion, merged)
    left--
  }
  return [...kept]
}

/** Appliers first, then by time. Like sortEncodedManagedFields. */
export function sortedEntries(entries: ManagedFieldsEntry[]): ManagedFieldsEntry[] {
  return entries.length < 2 ? entries : entries.sort(compareEntries)
}

function compareEntries(a: ManagedFieldsEntry, b: ManagedFieldsEntry): number {
  return (
    compareText(a.operation, b.operation) ||
    compareText(a.time, b.time) ||
    compareText(a.manager, b.manager) ||
    compareText(a.apiVersion, b.apiVersion) ||
    compareText(a.subresource, b.subresource)
  )
}

function compareText(a = '', b = ''): number {
  return a < b ? -1 : a > b ? 1 : 0
}

/** The entry's manager as a string key. Like BuildManagerIdentifier. */
export function identifier({ manager, operation, apiVersion, subresource }: ManagedFieldsEntry): string {
  return JSON.stringify({ manager, operation, apiVersion: operation === 'Apply' ? undefined : apiVersion, subresource })
}

/** Whether two lists of entries are equal apart from timestamps. Like IgnoreManagedFieldsTimestampsTransformer. */
export function sameOwners(a: ManagedFields | undefined, b: ManagedFields | undefined): boolean {
  if (a === b) return true
  if (a === undefined || b === undefined || a.length !== b.length) return false
  return a.every((entry, i) => {
    const other = b[i]
    return other !== undefined && isSameOwner(entry, other) && fieldsOf(entry).equals(fieldsOf(other))
  })
}

/** Interns manager names by user agent, because every object retains some of them. */
const managers = new Map<string, string>()
const maxManagers = 10_000

/** The request's `fieldManager`, or else its user agent up to the first slash. Like managerOrUserAgent. */
export function managerOf(fieldManager: string | undefined, userAgent: string | undefined): string {
  if (fieldManager) return fieldManager
  const agent = userAgent ?? 'unknown'
  const known = managers.get(agent)
  if (known !== undefined) return known
  const manager = agent.split('/', 1)[0]?.slice(0, 128) ?? ''
  if (managers.size < maxManagers) managers.set(agent, manager)
  return manager
}
