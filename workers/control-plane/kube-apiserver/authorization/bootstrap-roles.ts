// Creates the missing default roles and bindings when the server starts. They are known to be valid, so they go
// straight to storage, and boot does not load their validation code. Unlike Kubernetes: all of one kind share a
// resourceVersion. Like the PostStartHook in pkg/registry/rbac/rest.

import type { ManagedFieldsEntry } from '#workers/apimachinery/meta-types.ts'
import type { KubeObject } from '#workers/apimachinery/object.ts'
import type { Kind } from '#workers/apis/define-kind.ts'
import { klog } from '#workers/component-base/klog.ts'
import { ownEntry, updatedManagedFields } from '../field-manager/managed-fields.ts'
import type { Registry } from '../registry/registry.ts'
import type { Server } from '../server.ts'
import { bootstrapPolicy, rbacGroup } from './bootstrap-policy.ts'

const plurals: Readonly<Record<string, string>> = {
  ClusterRole: 'clusterroles',
  ClusterRoleBinding: 'clusterrolebindings',
  Role: 'roles',
  RoleBinding: 'rolebindings',
}

export function writeBootstrapRoles(server: Server): void {
  const { roles, bindings } = bootstrapPolicy()
  const objects = [...roles, ...bindings] as KubeObject[]
  for (const [kind, plural] of Object.entries(plurals)) {
    const registry = server.registry(rbacGroup, plural)
    const ofKind = objects.filter((object) => object.kind === kind)
    if (registry) writeMissing(server, registry, ofKind)
  }
}

/** Uses one transaction per kind, because a hundred separate writes would take a tenth of a cluster's boot. */
function writeMissing(server: Server, registry: Registry, objects: readonly KubeObject[]): void {
  const { host } = server
  const { storage, kind } = registry
  const time = host.clock.timestamp()
  const missing = objects.flatMap((object): { readonly key: string; readonly value: KubeObject }[] => {
    const { metadata } = object
    const key = registry.keyOf(metadata.namespace ?? '', metadata.name)
    if (storage.peek(key)) return []
    const managedFields = ownersOf(kind, object, time)
    const value = {
      ...object,
      metadata: { ...metadata, uid: host.random.uuid(), creationTimestamp: time, managedFields },
    }
    return [{ key: storage.pathOf(key), value }]
  })
  if (missing.length === 0) return
  server.etcd.call(
    {
      type: 'txn',
      compare: missing.map(({ key }) => ({ key, target: 'mod', result: '=', value: 0 })),
      success: missing.map(({ key, value }) => ({ type: 'put', key, value })),
      failure: [],
    },
    ({ result }) => {
      // If another server has begun to write them, anything still missing is written when this one restarts.
      if (result.type === 'error')
        klog(host, 'E', 'storage_rbac.go:187', `unable to initialize ${kind.plural}: ${result.message}`)
    },
    (error) => klog(host, 'E', 'storage_rbac.go:187', `unable to initialize ${kind.plural}: ${error.message}`),
  )
}

/** The rules of an aggregated role are owned by the aggregation controller. */
function ownersOf(kind: Kind, object: KubeObject, time: string): readonly ManagedFieldsEntry[] {
  const isAggregated = 'aggregationRule' in object
  const own: KubeObject & { readonly rules?: unknown } = isAggregated ? { ...object, rules: undefined } : object
  const entries = updatedManagedFields(kind, { manager: 'kube-apiserver', subresource: '', time }, undefined, own) ?? []
  if (!isAggregated) return entries
  const by = { manager: 'clusterrole-aggregation-controller', subresource: '', time }
  return [{ ...ownEntry(kind, by), operation: 'Apply', fieldsV1: { 'f:rules': {} } }, ...entries]
}
