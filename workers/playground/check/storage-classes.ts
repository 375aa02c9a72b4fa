// The StorageClasses of the user's cluster. This cluster's default class is local, which that of a managed cluster is not.
import { at, type JsonObject, listAt, stringAt } from '../../apimachinery/json-value.ts'
import type { ClusterDescription, ListedObject } from '../../well-known/cluster-description.ts'
import { quote } from '../problems/stand-ins.ts'
import { installStorageDriver, standInStorageClass } from '../stand-in-storage.ts'
import type { ViewContext } from '../views/view-context.ts'
import { entriesOf } from './described-cluster.ts'

const defaultAnnotation = 'storageclass.kubernetes.io/is-default-class'

/** It replaces a class of that name. Of several default classes, the newest takes a claim. */
export function describedClassCommand({ name, type, default: isDefault }: ListedObject): string {
  const manifest = standInStorageClass(name, { type, isDefault })
  return [
    ...(manifest.parameters ? [installStorageDriver] : []),
    `kubectl delete storageclass ${quote(name)} --ignore-not-found`,
    `echo ${quote(JSON.stringify(manifest))} | kubectl apply -f -`,
  ].join(' && ')
}

/** The default class to create before `objects` are applied. Undefined if no claim would use it, or if they bring their own. */
export function defaultClassFor(
  context: ViewContext,
  objects: readonly JsonObject[],
  description: ClusterDescription = {},
): ListedObject | undefined {
  const isDefault = (object: unknown): boolean => at(object, 'metadata', 'annotations', defaultAnnotation) === 'true'
  const claims = objects.flatMap((object) =>
    object['kind'] === 'PersistentVolumeClaim' ? [object] : listAt(object, 'spec', 'volumeClaimTemplates'),
  )
  if (claims.every((claim) => typeof at(claim, 'spec', 'storageClassName') === 'string') || objects.some(isDefault))
    return undefined
  const described = entriesOf(description, 'storageClasses').find((one) => one.default)
  const isLocal = stringAt(context.list('StorageClass').findLast(isDefault), 'metadata', 'name') === 'local-path'
  return described ?? (isLocal ? { name: 'stand-in', default: true } : undefined)
}
