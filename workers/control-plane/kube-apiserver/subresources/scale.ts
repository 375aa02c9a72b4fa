// `scale`: the desired and current replicas, in one format for every scalable kind. Like ScaleREST in
// pkg/registry/apps/deployment/storage.
import { invalid } from '#workers/apimachinery/field-error.ts'
import type { KubeObject } from '#workers/apimachinery/object.ts'
import {
  internalErrorStatus,
  invalidStatus,
  methodNotAllowedStatus,
  notFoundStatus,
  pathNotFoundStatus,
} from '#workers/apimachinery/status-error.ts'
import {
  emptySet,
  type FieldSet,
  type FieldsV1,
  readFieldSet,
} from '#workers/apimachinery/structured-merge/field-set.ts'
import type { Scale as ScaleObject } from '#workers/apis/autoscaling/types.ts'
import { ageColumn } from '#workers/apis/columns.ts'
import type { Column, Kind, Scale } from '#workers/apis/define-kind.ts'
import { checkName } from '../endpoints/check-name.ts'
import { decodeBody, decodePart } from '../endpoints/decode-body.ts'
import type { ShownKind } from '../endpoints/negotiation.ts'
import { checkPatchType, patcherOf } from '../endpoints/patch.ts'
import { plain, type Representation } from '../endpoints/plain-representation.ts'
import { acceptedForm } from '../endpoints/representation.ts'
import type { RequestContext } from '../endpoints/request-context.ts'
import { isApply, writeOptionsOf } from '../endpoints/write-options.ts'
import { writeRequest } from '../endpoints/write-request.ts'
import { bookChange, type ManagedFields, ownEntry, sortedEntries } from '../field-manager/managed-fields.ts'
import { fieldsOf } from '../field-manager/pending-entry.ts'
import type { Registry } from '../registry/registry.ts'
import type { Server } from '../server.ts'
import { reject, StatusError } from '../status-error.ts'

const loadApply = () => import('../endpoints/serve-apply.ts')

const schema = 'autoscaling.v1.Scale'
const replicasPath = ['spec', 'replicas']

function replicasFieldOf({ path = replicasPath }: Scale<KubeObject>): FieldSet {
  return readFieldSet(path.reduceRight<FieldsV1>((below, name) => ({ [`f:${name}`]: below }), {})) ?? emptySet
}

/** Like printScale. */
const columns: readonly Column<KubeObject & ScaleObject>[] = [
  { name: 'Name', type: 'string', cell: ({ metadata }) => metadata.name },
  { name: 'Desired', type: 'integer', cell: ({ spec }) => spec?.replicas ?? 0 },
  { name: 'Available', type: 'integer', cell: ({ status }) => status?.replicas ?? 0 },
  ageColumn,
]
const shownKind = { group: 'autoscaling', version: 'v1', kind: 'Scale', schema, columns } as ShownKind
/** The parts of a kind that decoding a body needs. */
const readKind = { ...shownKind, defaults: (scale: KubeObject) => scale } as Kind

export function serveScale(server: Server, registry: Registry, context: RequestContext): void {
  const { scale } = registry.kind
  if (!scale) reject(pathNotFoundStatus())
  const { verb } = context.info
  const shown = registry.kind.custom ? plain : acceptedForm(server, shownKind, context)
  if (verb === 'get') return serveGetScale(registry, scale, context, shown)
  if (verb === 'update') {
    const { fieldValidation } = writeOptionsOf(context, 'UpdateOptions')
    const sent = decodeBody(server, readKind, context, fieldValidation)
    checkName(context, sent)
    return setScale(registry, scale, context, shown, 'UpdateOptions', () => ({ scale: sent as unknown as ScaleObject }))
  }
  if (verb !== 'patch') reject(methodNotAllowedStatus())
  if (isApply(context.request)) return applyScale(server, registry, scale, context, shown)
  checkPatchType(registry.kind, context)
  const patch = patcherOf(server, readKind, context, writeOptionsOf(context, 'PatchOptions').fieldValidation)
  setScale(registry, scale, context, shown, 'PatchOptions', (current) => {
    const patched = patch(current as unknown as KubeObject)
    checkName(context, patched)
    return { scale: patched as unknown as ScaleObject }
  })
}

function applyScale(
  server: Server,
  registry: Registry,
  scale: Scale<KubeObject>,
  context: RequestContext,
  shown: Representation,
): void {
  server.parts.use(loadApply, ({ scaleApplier }) => {
    try {
      const apply = scaleApplier(server, registry.kind, context)
      setScale(registry, scale, context, shown, 'PatchOptions', (current, object) => {
        const applied = apply(current as unknown as KubeObject, object)
        return {
          scale: decodePart<ScaleObject>(shownKind, applied.scale) as ScaleObject,
          owners: { managedFields: applied.managedFields },
        }
      })
    } catch (error) {
      context.fail(error)
    }
  })
}

/** The requested Scale, and the object's new managedFields if they are already known. */
type Wanted = {
  readonly scale: ScaleObject
  readonly owners?: { readonly managedFields: ManagedFields | undefined }
}

function serveGetScale(
  registry: Registry,
  scale: Scale<KubeObject>,
  context: RequestContext,
  shown: Representation,
): void {
  const { namespace, name } = context.info
  registry.storage.get(
    registry.keyOf(namespace, name),
    (object) => {
      if (!object) return context.fail(new StatusError(notFoundStatus(registry.kind, name)))
      const missing = missingReplicas(object, scale)
      if (missing === undefined) context.respond(200, shown.object(scaleOf(object, scale)))
      else context.fail(new StatusError(internalErrorStatus(missing)))
    },
    context.fail,
  )
}

/** A custom resource without its replicas field has no Scale until one is set. */
function missingReplicas(object: KubeObject, { path }: Scale<KubeObject>): string | undefined {
  const at = (value: unknown, name: string) => (value as Readonly<Record<string, unknown>> | undefined)?.[name]
  if (path === undefined || path.reduce<unknown>(at, object) !== undefined) return undefined
  return `the spec replicas field ${JSON.stringify(`.${path.join('.')}`)} does not exist`
}

function setScale(
  registry: Registry,
  scale: Scale<KubeObject>,
  context: RequestContext,
  shown: Representation,
  options: 'UpdateOptions' | 'PatchOptions',
  next: (current: ScaleObject, object: KubeObject) => Wanted,
): void {
  const write = { ...writeRequest(context, writeOptionsOf(context, options)), ownersAreGiven: true }
  registry.update(
    write,
    registry.kind.strategy,
    (existing) => {
      const { scale: wanted, owners } = next(scaleOf(existing, scale), existing)
      const replicas = wanted.spec?.replicas ?? 0
      if (replicas < 0) {
        const error = invalid('spec.replicas', replicas, 'must be greater than or equal to 0')
        reject(invalidStatus({ group: 'autoscaling', kind: 'Scale' }, context.info.name, [error]))
      }
      if (options === 'UpdateOptions') registry.checkUid(write, existing, wanted as unknown as KubeObject)
      const { resourceVersion, uid } = wanted.metadata
      const scaled = scale.withReplicas(existing, replicas)
      const isScaled = replicas !== scale.replicas(existing)
      return {
        ...scaled,
        metadata: {
          ...existing.metadata,
          ...(isScaled ? { managedFields: scaledManagedFields(registry.kind, scale, write.manager, existing) } : {}),
          ...owners,
          ...(uid ? { uid } : {}),
          resourceVersion: resourceVersion || existing.metadata.resourceVersion,
        },
      }
    },
    ({ object }) => context.respond(200, shown.object(scaleOf(object, scale))),
    context.fail,
  )
}

function scaleOf(object: KubeObject, scale: Scale<KubeObject>): ScaleObject & KubeObject {
  const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata
  const selector = scale.selector(object)
  return {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: { name, namespace, uid, resourceVersion, creationTimestamp },
    // Zero is omitted, as in Go's JSON encoding.
    spec: scale.replicas(object) === 0 ? {} : { replicas: scale.replicas(object) },
    status: { replicas: scale.statusReplicas(object), ...(selector === '' ? {} : { selector }) },
  }
}

/** The entries after `manager` has changed the replicas. As in ScaleHandler, a new entry has no timestamp. */
function scaledManagedFields(
  kind: Kind,
  scale: Scale<KubeObject>,
  manager: string,
  { metadata }: KubeObject,
): ManagedFields | undefined {
  const { managedFields } = metadata
  const replicasField = replicasFieldOf(scale)
  if (!managedFields?.some((entry) => !fieldsOf(entry).intersection(replicasField).isEmpty)) return managedFields
  const { time: _time, ...own } = ownEntry(kind, { manager, subresource: 'scale', time: '' })
  return sortedEntries(bookChange(managedFields, own, () => ({ changed: replicasField, removed: emptySet })))
}
