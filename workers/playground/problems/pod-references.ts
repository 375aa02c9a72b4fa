// The objects that a pod's spec names.
import type { KubeObject } from '../../apimachinery/object.ts'
import type { ConfigMap, PodSpec } from '../../apis/core/types.ts'
import { containersOf } from './apps.ts'

/** `field` is relative to the pod's spec. */
export type PodReference = {
  readonly kind: string
  readonly name: string
  readonly field: string
  readonly key?: string
  readonly isOptional: boolean
}

type Source = {
  readonly optional?: boolean | undefined
  readonly key?: string | undefined
  readonly items?: readonly { readonly key: string }[] | undefined
}

export function referencesOf(spec: PodSpec): PodReference[] {
  const references: PodReference[] = []
  const add = (kind: string, name: string | undefined, field: string, source: Source = {}): void => {
    if (!name) return
    const isOptional = source.optional === true
    if (source.key !== undefined) references.push({ kind, name, isOptional, field, key: source.key })
    else if (!source.items?.length) references.push({ kind, name, isOptional, field })
    for (const [index, { key }] of source.items?.entries() ?? [])
      references.push({ kind, name, isOptional, field: `${field}.items[${index}]`, key })
  }
  // The controller manager creates `default` in every namespace.
  if (spec.serviceAccountName !== 'default') add('ServiceAccount', spec.serviceAccountName, 'serviceAccountName')
  add('PriorityClass', spec.priorityClassName, 'priorityClassName')
  add('RuntimeClass', spec.runtimeClassName, 'runtimeClassName')
  const containers = containersOf(spec)
  for (const { container, field } of containers) {
    for (const [index, { valueFrom: { configMapKeyRef, secretKeyRef } = {} }] of container.env?.entries() ?? []) {
      add('ConfigMap', configMapKeyRef?.name, `${field}.env[${index}].valueFrom.configMapKeyRef`, configMapKeyRef)
      add('Secret', secretKeyRef?.name, `${field}.env[${index}].valueFrom.secretKeyRef`, secretKeyRef)
    }
    for (const [index, { configMapRef, secretRef }] of container.envFrom?.entries() ?? []) {
      add('ConfigMap', configMapRef?.name, `${field}.envFrom[${index}].configMapRef`, configMapRef)
      add('Secret', secretRef?.name, `${field}.envFrom[${index}].secretRef`, secretRef)
    }
  }
  for (const [index, volume] of spec.volumes?.entries() ?? []) {
    const field = `volumes[${index}]`
    add('PersistentVolumeClaim', volume.persistentVolumeClaim?.claimName, `${field}.persistentVolumeClaim.claimName`)
    // The kubelet does not set up a volume that no container mounts.
    if (!containers.some(({ container }) => container.volumeMounts?.some(({ name }) => name === volume.name))) continue
    add('ConfigMap', volume.configMap?.name, `${field}.configMap`, volume.configMap)
    add('Secret', volume.secret?.secretName, `${field}.secret`, volume.secret)
    for (const [at, { configMap, secret }] of volume.projected?.sources?.entries() ?? []) {
      if (configMap?.name !== 'kube-root-ca.crt')
        add('ConfigMap', configMap?.name, `${field}.projected.sources[${at}].configMap`, configMap)
      add('Secret', secret?.name, `${field}.projected.sources[${at}].secret`, secret)
    }
  }
  return references
}

/** Of a ConfigMap or a Secret. */
export function keysOf(object: KubeObject): string[] {
  const { data, binaryData } = object as ConfigMap
  return Object.keys({ ...data, ...binaryData })
}
