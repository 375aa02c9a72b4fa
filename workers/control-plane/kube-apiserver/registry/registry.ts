// The generic registry: creates and updates the objects of one kind. Deletion is in deletion.ts. Like
// apiserver/pkg/registry/generic/registry/store.go and registry/rest.
//
// Every write takes upstream's steps in order: mutating admission, the kind's strategy, validation, validating
// admission, and storage. Whatever a hook allocates for a write is released if the write fails or is a dry run.

import { sameJson } from '#workers/apimachinery/deep-equal.ts'
import { type FieldError, firstErrors, invalid } from '#workers/apimachinery/field-error.ts'
import type { DeleteOptions, ObjectMeta } from '#workers/apimachinery/meta-types.ts'
import { nameIsPathSegment } from '#workers/apimachinery/name-validation.ts'
import type { KubeObject } from '#workers/apimachinery/object.ts'
import { joined } from '#workers/apimachinery/share.ts'
import {
  badRequestStatus,
  conflictStatus,
  generateNameConflictStatus,
  invalidStatus,
  notFoundStatus,
  optimisticLockMessage,
  plainErrorStatus,
} from '#workers/apimachinery/status-error.ts'
import { conversionOf, type Kind, type Strategy } from '#workers/apis/define-kind.ts'
import { validateAnyObjectMeta, validateAnyObjectMetaUpdate } from '#workers/apis/object-meta-validation.ts'
import { storedFieldWarnings } from '#workers/apis/stored-fields.ts'
import type { Host } from '#workers/simulation/host.ts'
import { type AdmissionChain, type Attributes, NotYet, Pause, type Payload } from '../admission/admission.ts'
import { versionError } from '../endpoints/list-options.ts'
import { type RequestContext, warn } from '../endpoints/request-context.ts'
import {
  comparedManagedFields,
  type ManagedBy,
  type ManagedFields,
  sameOwners,
  updatedManagedFields,
} from '../field-manager/managed-fields.ts'
import { reject, StatusError } from '../status-error.ts'
import { type Change, type Failed, preconditionConflict, type Storage, type Updated } from '../storage/storage.ts'
import { chooseSuffix, chooseUid, isCurrentVersion } from './object-choices.ts'

/** The target and options of a write. */
export type WriteRequest = {
  readonly context: Pick<RequestContext, 'user' | 'warnings'>
  readonly namespace: string
  readonly name: string
  readonly subresource: string
  readonly manager: string
  readonly dryRun: boolean
  /** The body is large enough that the object may exceed etcd's request size limit. */
  readonly isLong?: boolean
  /** The object already has its final managedFields, as after an apply, so they are not computed. */
  readonly ownersAreGiven?: boolean
  /** Fields of a new object that were sent as empty lists and are stored as null. */
  readonly sentEmpty?: object | undefined
}

/** Kind-specific side effects of a write, such as allocating addresses. */
export type RegistryHooks = {
  /** Completes the object before it is validated. Like BeginCreate and BeginUpdate. */
  begin?(object: KubeObject, old: KubeObject | undefined): Begun
  afterDelete?(object: KubeObject): void
  /** Whether this update may remove an object that is being deleted. */
  mayRemove?(object: KubeObject): boolean
  /** Overrides deletion for this kind. Undefined selects the default behavior. */
  planDeletion?(object: KubeObject, options: DeleteOptions, nowMs: number): Change | undefined
}

/** `finish` is called when the object was stored, `revert` when it was not. */
type Begun = { readonly object: KubeObject; revert(): void; finish(): void }

const maxNameAttempts = 8
/** How many times a create is tried while something that it depends on is missing, and the delay between tries. */
const maxWaits = 10
const waitMs = 100

export class Registry {
  readonly kind: Kind
  readonly storage: Storage
  readonly hooks: RegistryHooks
  readonly #host: Host
  readonly #admission: AdmissionChain

  /** `kind` differs from the storage's kind when this registry serves a version other than the storage version. */
  constructor(
    host: Host,
    storage: Storage,
    admission: AdmissionChain,
    hooks: RegistryHooks = {},
    kind: Kind = storage.kind,
  ) {
    this.kind = kind
    this.storage = storage
    this.hooks = hooks
    this.#host = host
    this.#admission = admission
  }

  /** A registry that serves the same stored objects as another kind. */
  as(kind: Kind): Registry {
    return new Registry(this.#host, this.storage, this.#admission, this.hooks, kind)
  }

  keyOf(namespace: string, name: string): string {
    return this.kind.namespaced ? `${namespace}/${name}` : name
  }

  /** Stores a new object, which has been decoded and defaulted. Like Store.Create and rest.BeforeCreate. */
  create(write: WriteRequest, sent: KubeObject, done: (object: KubeObject) => void, failed: Failed, attempt = 1): void {
    const named = joined(sent, { metadata: this.#newMeta(write, sent) })
    this.#createAs(named, write, sent, done, failed, attempt)
  }

  #createAs(
    named: KubeObject,
    write: WriteRequest,
    sent: KubeObject,
    done: (object: KubeObject) => void,
    failed: Failed,
    attempt: number,
  ): void {
    const { metadata } = sent
    const isGenerated = !metadata.name && Boolean(metadata.generateName)
    let begun: Begun | undefined
    try {
      const admitted = this.#admitNew(write, named, isGenerated)
      begun = this.hooks.begin?.(admitted.object, undefined)
      const object = this.#completeNew(write, admitted, begun?.object ?? admitted.object, sent)
      const { name, namespace = '' } = object.metadata
      const onFailure = (error: unknown) => {
        begun?.revert()
        const isTaken = isGenerated && error instanceof StatusError && error.reason === 'AlreadyExists'
        if (!isTaken) return failed(error)
        if (attempt < maxNameAttempts) return this.create(write, sent, done, failed, attempt + 1)
        failed(new StatusError(generateNameConflictStatus(this.kind, name)))
      }
      const finish = (stored: KubeObject) => {
        if (write.dryRun) begun?.revert()
        else begun?.finish()
        done(stored)
      }
      if (Number(sent.metadata.resourceVersion) > 0 && !write.dryRun)
        reject(plainErrorStatus('resourceVersion should not be set on objects to be created'))
      const stored = conversionOf(this.kind)?.toStorage(object) ?? object
      this.storage.create(this.keyOf(namespace, name), stored, write, finish, onFailure)
    } catch (error) {
      begun?.revert()
      if (error instanceof Pause) return error.until(() => this.#createAs(named, write, sent, done, failed, attempt))
      if (!(error instanceof NotYet) || attempt >= maxWaits) return failed(error)
      this.#host.clock.after(waitMs, () => this.create(write, sent, done, failed, attempt + 1))
    }
  }

  #admitNew(
    write: WriteRequest,
    object: KubeObject,
    isGenerated: boolean,
  ): Attributes & { readonly object: KubeObject } {
    const { name, generateName = '' } = object.metadata
    const asked = this.#attributes(write, 'CREATE', object, undefined, isGenerated ? generateName : name, isGenerated)
    return this.#attributes(
      write,
      'CREATE',
      this.#admission.admit(asked, this.#substituted(write, object)),
      undefined,
      name,
    )
  }

  /** Only in a trial. A controller that arrives at the same value, such as an autoscaler, keeps it. */
  #substituted({ context }: WriteRequest, object: KubeObject, old?: KubeObject): KubeObject {
    const { substitutions } = this.#host.choices
    if (!substitutions || context.user.name.startsWith('system:')) return object
    const conversion = conversionOf(this.kind)
    const [sent = object, stored] = [object, old].map((one) => one && (conversion?.toStorage(one) ?? one))
    const changed = substitutions.admit(sent, stored, (one) => this.storage.kind.defaults(one))
    return changed === sent ? object : (conversion?.fromStorage(changed) ?? changed)
  }

  /** The managedFields after the write. The manager owns what the client sent, and not what admission added. */
  #ownersAfter(write: WriteRequest, old: KubeObject | undefined, sent: KubeObject): ManagedFields | undefined {
    if (write.ownersAreGiven) return sent.metadata.managedFields
    return updatedManagedFields(this.kind, this.#managedBy(write), old, sent)
  }

  #managedBy({ manager, subresource }: WriteRequest): ManagedBy {
    return { manager, subresource, time: this.#host.clock.timestamp() }
  }

  #completeNew(write: WriteRequest, attributes: Attributes, object: KubeObject, sent: KubeObject): KubeObject {
    const { kind } = this
    const asked = kind.strategy.withRequester?.(object, write.context.user) ?? object
    const prepared = kind.strategy.prepareForCreate?.(asked) ?? asked
    const errors = firstErrors(() => kind.strategy.validate(prepared))
    if (errors.length > 0) reject(invalidStatus(kind.storedAs ?? kind, prepared.metadata.name, errors))
    for (const text of kind.strategy.warnings?.(prepared, undefined) ?? []) warn(write.context, text)
    for (const text of storedFieldWarnings(kind.kind, prepared)) warn(write.context, text)
    this.#admission.validate({ ...attributes, object: prepared })
    return withOwners(
      prepared,
      this.#ownersAfter(write, undefined, write.sentEmpty ? { ...sent, ...write.sentEmpty } : sent),
    )
  }

  /**
   * Sets the server-owned fields of a new object, such as its UID and creation time. Like
   * rest.FillObjectMetaSystemFields.
   */
  #newMeta({ namespace }: WriteRequest, sent: KubeObject): ObjectMeta {
    const { metadata } = sent
    const { plural } = this.kind
    const { name, generateName } = metadata
    const generated =
      !name && generateName ? generatedName(generateName, chooseSuffix(this.#host, plural, namespace, sent)) : name
    return joined(hasServerFields(metadata) ? withoutServerFields(metadata) : metadata, {
      name: generated ?? '',
      ...(this.kind.namespaced || metadata.namespace !== undefined
        ? { namespace: this.kind.namespaced ? namespace : undefined }
        : undefined),
      uid: chooseUid(this.#host, plural, this.keyOf(namespace, generated ?? '')),
      creationTimestamp: this.#host.clock.timestamp(),
    })
  }

  /**
   * Updates an object. `next` computes the new state from the existing one, and may be called more than once.
   * `strategy` is the kind's or a subresource's. Like Store.Update.
   */
  update(
    write: WriteRequest,
    strategy: Strategy<KubeObject>,
    next: (existing: KubeObject) => KubeObject,
    done: (updated: Updated) => void,
    failed: Failed,
  ): void {
    let begun: Begun | undefined
    const conversion = conversionOf(this.kind)
    const change = (stored: KubeObject | undefined): Change => {
      begun?.revert()
      begun = undefined
      if (!stored) reject(notFoundStatus(this.kind, write.name))
      const existing = conversion?.fromStorage(stored) ?? stored
      const asked = next(existing)
      const sent = strategy.intern?.(asked, existing) ?? asked
      const admitted = this.#admitChange(write, strategy, existing, sent)
      begun = this.hooks.begin?.(admitted.object, existing)
      const changed = begun?.object ?? admitted.object
      const object = this.#completeChange(write, strategy, admitted, changed, existing, sent)
      if (object === existing) return { type: 'nothing' }
      if (this.#goesNow(object, existing)) return { type: 'remove', object }
      return { type: 'put', object: conversion?.toStorage(object) ?? object }
    }
    const finish = (updated: Updated) => {
      if (write.dryRun) begun?.revert()
      else begun?.finish()
      if (updated.removed && !write.dryRun) this.hooks.afterDelete?.(updated.object)
      done(updated)
    }
    const giveUp = (error: unknown) => {
      begun?.revert()
      if (error instanceof Pause) return error.until(() => this.update(write, strategy, next, done, failed))
      failed(error)
    }
    this.storage.update(this.keyOf(write.namespace, write.name), change, write, finish, giveUp)
  }

  #admitChange(
    write: WriteRequest,
    strategy: Strategy<KubeObject>,
    old: KubeObject,
    sent: KubeObject,
  ): Attributes & { readonly object: KubeObject } {
    this.#checkVersion(write, strategy, old, sent)
    // A patched object shares its unchanged subtrees, and most patches do not touch the metadata.
    const isUntouched = sent.metadata === old.metadata
    const kept = isUntouched ? sent : { ...sent, metadata: this.#keptMeta(old.metadata, sent.metadata) }
    const object = this.#substituted(write, kept, old)
    const admitted = this.#admission.admit(this.#attributes(write, 'UPDATE', object, old), object)
    return this.#attributes(write, 'UPDATE', admitted, old)
  }

  #completeChange(
    write: WriteRequest,
    strategy: Strategy<KubeObject>,
    attributes: Attributes,
    object: KubeObject,
    existing: KubeObject,
    sent: KubeObject,
  ): KubeObject {
    const prepared = strategy.prepareForUpdate?.(object, existing, () => this.#host.clock.timestamp()) ?? object
    if (isSameObject(prepared, existing) && this.#keepsOwners(write, existing, sent)) return existing
    // Strategies validate the metadata again, so a metadata error is reported more than once.
    const { metadata } = existing
    const errors = firstErrors(
      () => [
        ...(prepared.metadata === metadata ? [] : this.#metaErrors(prepared.metadata, metadata)),
        ...strategy.validateUpdate(prepared, existing),
      ],
      existing['spec'],
    )
    if (errors.length > 0) reject(invalidStatus(this.kind.storedAs ?? this.kind, write.name, errors))
    for (const text of strategy.warnings?.(prepared, existing) ?? []) warn(write.context, text)
    for (const text of storedFieldWarnings(this.kind.kind, prepared))
      if (!storedFieldWarnings(this.kind.kind, existing).includes(text)) warn(write.context, text)
    this.#admission.validate({ ...attributes, object: prepared })
    return withOwners(prepared, this.#ownersAfter(write, existing, sent))
  }

  /** Like validateCommonFields. */
  #metaErrors(metadata: ObjectMeta, old: ObjectMeta): FieldError[] {
    return [
      ...validateAnyObjectMeta(metadata, this.kind.namespaced, nameIsPathSegment),
      ...validateAnyObjectMetaUpdate(metadata, old),
    ]
  }

  /** Whether a write that leaves the object unchanged also leaves its managedFields unchanged. */
  #keepsOwners(write: WriteRequest, existing: KubeObject, sent: KubeObject): boolean {
    const owners = write.ownersAreGiven
      ? sent.metadata.managedFields
      : comparedManagedFields(this.kind, this.#managedBy(write), existing, sent)
    return sameOwners(owners, existing.metadata.managedFields)
  }

  /** A UID in the request body must match the existing object. Like defaultUpdatedObjectInfo.Preconditions. */
  checkUid({ namespace, name }: WriteRequest, existing: KubeObject, { metadata: { uid } }: KubeObject): void {
    if (!uid || uid === existing.metadata.uid) return
    const message = `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${existing.metadata.uid}`
    throw preconditionConflict(this.kind, name, this.storage.pathOf(this.keyOf(namespace, name)), message)
  }

  /** Optimistic concurrency: if the client sends a resourceVersion, it must be the current one. */
  #checkVersion(write: WriteRequest, strategy: Strategy<KubeObject>, existing: KubeObject, sent: KubeObject): void {
    const { resourceVersion } = sent.metadata
    if (!resourceVersion || resourceVersion === '0') {
      if (strategy.allowUnconditionalUpdate !== false) return
      const error = invalid('metadata.resourceVersion', 0, 'must be specified for an update')
      reject(invalidStatus({ group: this.kind.group, kind: this.kind.plural }, write.name, [error]))
    }
    const wrong = versionError(resourceVersion)
    if (wrong !== undefined) reject(plainErrorStatus(wrong))
    if (!isCurrentVersion(this.#host, write.context.user.name, existing, resourceVersion))
      reject(conflictStatus(this.kind, write.name, optimisticLockMessage))
  }

  /** Preserves the metadata that an update cannot change. Like rest.BeforeUpdate. */
  #keptMeta(old: ObjectMeta, sent: ObjectMeta): ObjectMeta {
    const { deletionTimestamp, deletionGracePeriodSeconds } = old
    const {
      resourceVersion: _resourceVersion,
      managedFields: _managedFields,
      selfLink: _selfLink,
      generation: _generation,
      ...rest
    } = sent
    const { namespace: _namespace, ...clusterScoped } = rest
    return {
      ...(this.kind.namespaced ? rest : clusterScoped),
      ...(this.kind.namespaced && old.namespace ? { namespace: sent.namespace ?? old.namespace } : {}),
      ...(old.uid === undefined ? {} : { uid: sent.uid || old.uid }),
      ...(old.generation === undefined ? {} : { generation: old.generation }),
      ...(old.creationTimestamp === undefined ? {} : { creationTimestamp: old.creationTimestamp }),
      ...(deletionTimestamp === undefined ? {} : { deletionTimestamp }),
      ...(deletionGracePeriodSeconds === undefined || sent.deletionGracePeriodSeconds !== undefined
        ? {}
        : { deletionGracePeriodSeconds }),
      ...(old.managedFields === undefined ? {} : { managedFields: old.managedFields }),
      // Validation requires a resourceVersion. It is removed again before the object is stored.
      ...(old.resourceVersion === undefined ? {} : { resourceVersion: old.resourceVersion }),
    }
  }

  /**
   * An object that is being deleted is removed by the update that clears its last finalizer. Like
   * ShouldDeleteDuringUpdate.
   */
  #goesNow(object: KubeObject, existing: KubeObject): boolean {
    const { deletionTimestamp, deletionGracePeriodSeconds = 0 } = existing.metadata
    if (deletionTimestamp === undefined || deletionGracePeriodSeconds > 0) return false
    if ((object.metadata.finalizers?.length ?? 0) > 0) return false
    return this.hooks.mayRemove?.(object) ?? true
  }

  /** One shape for all operations keeps the plugins' property reads monomorphic. */
  #attributes<T extends KubeObject | undefined>(
    write: WriteRequest,
    operation: Attributes['operation'],
    object: T,
    old: KubeObject | undefined,
    name = write.name,
    isUnnamed = false,
  ): Attributes & { readonly object: T } {
    const { namespace, subresource, context, dryRun } = write
    return { operation, kind: this.kind, namespace, name, isUnnamed, subresource, object, old, context, dryRun }
  }

  /** Runs validating admission for an operation on a subresource. */
  validateConnect(write: WriteRequest, operation: 'CREATE' | 'CONNECT', payload: Payload): void {
    this.#admission.validate(joined(this.#attributes(write, operation, undefined, undefined), { payload }))
  }

  /** Runs validating admission for a deletion. */
  validateDelete(write: WriteRequest, existing: KubeObject): void {
    this.#admission.validate(this.#attributes(write, 'DELETE', undefined, existing))
  }
}

function withOwners(object: KubeObject, managedFields: ManagedFields | undefined): KubeObject {
  // Stored values have no resourceVersion. It is derived from the etcd revision of the write.
  return joined(object, { metadata: joined(object.metadata, { managedFields, resourceVersion: undefined }) })
}

function hasServerFields({
  resourceVersion,
  selfLink,
  deletionTimestamp,
  deletionGracePeriodSeconds,
  managedFields,
}: ObjectMeta): boolean {
  return (resourceVersion ?? selfLink ?? deletionTimestamp ?? deletionGracePeriodSeconds ?? managedFields) !== undefined
}

function withoutServerFields(metadata: ObjectMeta): ObjectMeta {
  const {
    resourceVersion: _resourceVersion,
    selfLink: _selfLink,
    deletionTimestamp: _deletionTimestamp,
    deletionGracePeriodSeconds: _grace,
    managedFields: _managedFields,
    ...rest
  } = metadata
  return rest
}

const longestGeneratedBase = 58

/** Like names.SimpleNameGenerator. */
function generatedName(base: string, suffix: string): string {
  return base.slice(0, longestGeneratedBase) + suffix
}

/** The namespace of an object must be that of the request. Like EnsureObjectNamespaceMatchesRequestNamespace. */
export function checkNamespace(kind: Kind, namespace: string, metadata: ObjectMeta): void {
  if (!kind.namespaced || !metadata.namespace || metadata.namespace === namespace) return
  reject(badRequestStatus('the namespace of the provided object does not match the namespace sent on the request'))
}

/** Whether two objects are equal apart from managedFields and resourceVersion. */
function isSameObject(a: KubeObject, b: KubeObject): boolean {
  return sameBut(a, b, isMetadata) && (a.metadata === b.metadata || sameBut(a.metadata, b.metadata, isBookkeeping))
}

function sameBut(a: object, b: object, isLeftOut: (key: string) => boolean): boolean {
  const [left, right] = [a as Readonly<Record<string, unknown>>, b as Readonly<Record<string, unknown>>]
  for (const key in left)
    if (left[key] !== right[key] && !isLeftOut(key) && !sameJson(left[key], right[key])) return false
  for (const key in right) if (right[key] !== undefined && left[key] === undefined && !isLeftOut(key)) return false
  return true
}

function isMetadata(key: string): boolean {
  return key === 'metadata'
}

function isBookkeeping(key: string): boolean {
  return key === 'managedFields' || key === 'resourceVersion'
}

/** Finds the registry of a resource; without a version, that of its storage version. */
export type Registries = { registry(group: string, plural: string, version?: string): Registry | undefined }
