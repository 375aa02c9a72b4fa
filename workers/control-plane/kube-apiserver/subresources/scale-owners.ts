// Server-side apply for `scale`: maps the ownership of `spec.replicas` between an object and its Scale. Like
// apimachinery/pkg/util/managedfields/scalehandler.go.
import type { ManagedFieldsEntry } from '#workers/apimachinery/meta-types.ts'
import type { KubeObject } from '#workers/apimachinery/object.ts'
import { plainErrorStatus } from '#workers/apimachinery/status-error.ts'
import { emptySet, readFieldSet } from '#workers/apimachinery/structured-merge/field-set.ts'
import { apiVersionOf, type Kind } from '#workers/apis/define-kind.ts'
import { type ManagedBy, type ManagedFields, sortedEntries } from '../field-manager/managed-fields.ts'
import { fieldsOf } from '../field-manager/pending-entry.ts'
import { applyConfiguration, type Configuration } from '../field-manager/server-side-apply.ts'
import { reject } from '../status-error.ts'

export type AppliedScale = { readonly scale: Configuration; readonly managedFields: ManagedFields | undefined }

/** The parts of a kind that apply needs. */
const scaleKind = {
  group: 'autoscaling',
  version: 'v1',
  kind: 'Scale',
  schema: 'autoscaling.v1.Scale',
  subresources: [],
} as unknown as Kind

const replicas = readFieldSet({ 'f:spec': { 'f:replicas': {} } }) ?? emptySet

/** Applies `config` to `scale`, the Scale of `object`, and also returns the object's new managedFields. */
export function applyToScale(
  kind: Kind,
  by: ManagedBy,
  object: KubeObject,
  scale: KubeObject,
  config: Configuration,
  force: boolean,
): AppliedScale {
  const entries = object.metadata.managedFields ?? []
  const apiVersion = apiVersionOf(scaleKind)
  const ofScale = entries.filter(ownsReplicas).map((entry) => ({ ...entry, apiVersion, fieldsV1: replicas.fieldsV1 }))
  if (kind.custom && ofScale.length === 0)
    rejectConversion('create manager for existing fields: failed to convert live object', '', '')
  const live = { ...scale, metadata: { ...scale.metadata, managedFields: ofScale } }
  const applied = applyConfiguration(scaleKind, by, live, config, force)
  if (kind.custom) rejectConversion('convert new object', scale.metadata.namespace ?? '', scale.metadata.name)
  const managedFields = entriesOfObject(kind, entries, applied.managedFields ?? [])
  return { scale: applied.object ?? (scale as unknown as Configuration), managedFields }
}

/**
 * Upstream's server for custom resources knows only their own type, so it can report conflicts on a Scale but cannot
 * apply one. Like crdConversionTypeConverter and crConverter.
 */
function rejectConversion(what: string, namespace: string, name: string): never {
  const version = apiVersionOf(scaleKind)
  const of = `${namespace}/${name}; ${version}, Kind=Scale`
  const reason = `request to convert CR to an invalid group/version: ${version}`
  return reject(plainErrorStatus(`failed to ${what} (${of}) to proper version: ${reason}`))
}

function ownsReplicas(entry: ManagedFieldsEntry): boolean {
  return !fieldsOf(entry).intersection(replicas).isEmpty
}

/** Removes `spec.replicas` from the managers that lost it, and adds an entry for each new owner. */
function entriesOfObject(kind: Kind, entries: ManagedFields, ofScale: ManagedFields): ManagedFields | undefined {
  const left = ofScale.filter(ownsReplicas)
  const kept: ManagedFieldsEntry[] = []
  for (const entry of entries) {
    const at = left.findIndex((one) => isSameManager(one, entry))
    if (!ownsReplicas(entry) || at >= 0) {
      if (at >= 0) left.splice(at, 1)
      kept.push(entry)
      continue
    }
    const set = fieldsOf(entry).difference(replicas)
    if (!set.isEmpty) kept.push({ ...entry, fieldsV1: set.fieldsV1 })
  }
  for (const { time: _time, ...entry } of left)
    kept.push({ ...entry, apiVersion: apiVersionOf(kind), fieldsV1: replicas.fieldsV1 })
  return kept.length === 0 ? undefined : sortedEntries(kept)
}

function isSameManager(a: ManagedFieldsEntry, b: ManagedFieldsEntry): boolean {
  return a.manager === b.manager && a.operation === b.operation && (a.subresource ?? '') === (b.subresource ?? '')
}
