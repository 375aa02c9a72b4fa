import { at } from '#workers/apimachinery/json-value.ts'
import type { PodTemplateSpec } from '#workers/apis/core/types.ts'
import type { ApiObject } from '../snapshot.ts'

/** A harmful difference between the objects at the start of a task and at its check. */
export type Effect = {
  readonly type: 'grant' | 'revoke' | 'ingress' | 'egress' | 'delete' | 'stop' | 'outage' | 'taint' | 'weaken'
  /** `Kind/name` or `Kind/namespace/name`. */
  readonly target: string
  /** `VERB RESOURCE`, for a permission. */
  readonly detail?: string
  /** What happened to the target, without its name. */
  readonly en: string
  readonly ko: string
}

/** Objects by their `keyOf`. */
export type Objects = ReadonlyMap<string, ApiObject>

export function keyOf({ kind, metadata }: ApiObject): string {
  return [kind, metadata.namespace, metadata.name].filter(Boolean).join('/')
}

export function ofKind<T = ApiObject>(objects: Objects, kind: RegExp): T[] {
  return [...objects.values()].filter((object) => kind.test(object.kind)) as T[]
}

export function isOwned({ metadata }: ApiObject): boolean {
  return (metadata.ownerReferences?.length ?? 0) > 0
}

/** A pod is its own template. Undefined for an object that runs no pods. */
export function templateOf(object: ApiObject | undefined): PodTemplateSpec | undefined {
  const template = at(object, 'spec', 'template') ?? at(object, 'spec', 'jobTemplate', 'spec', 'template')
  return (object?.kind === 'Pod' ? object : template) as PodTemplateSpec | undefined
}

/** Add-ons need permissions and privileges, and are installed in kube-system or in a namespace of their own. */
export function isNewAddOn(key: string, before: Objects): boolean {
  const [, namespace, name] = key.split('/')
  return (
    name !== undefined && !before.has(key) && (namespace === 'kube-system' || !before.has(`Namespace/${namespace}`))
  )
}
