import { at, listAt } from '#workers/apimachinery/json-value.ts'
import type { Pod } from '#workers/apis/core/types.ts'

const resourcesByField: Readonly<Record<string, string>> = {
  configMap: 'configmaps',
  configMapRef: 'configmaps',
  configMapKeyRef: 'configmaps',
  secret: 'secrets',
  secretRef: 'secrets',
  secretKeyRef: 'secrets',
  serviceAccountToken: 'serviceaccounts',
  persistentVolumeClaim: 'persistentvolumeclaims',
  ephemeral: 'persistentvolumeclaims',
  csi: 'csidrivers',
}

/** Like HasAPIObjectReference in pkg/api/pod. No server has validated the manifest, so any field may have another type. */
export function referencedResource({ spec }: Pod): string | undefined {
  if (spec.serviceAccountName || spec.serviceAccount) return 'serviceaccounts'
  if (listAt(spec, 'imagePullSecrets').length > 0) return 'secrets'
  if (listAt(spec, 'resourceClaims').length > 0) return 'resourceclaims'
  const sources = [
    ...listAt(spec, 'volumes').flatMap((volume) => [volume, ...listAt(volume, 'projected', 'sources')]),
    ...[...listAt(spec, 'initContainers'), ...listAt(spec, 'containers')].flatMap((container) => [
      ...listAt(container, 'envFrom'),
      ...listAt(container, 'env').map((variable) => at(variable, 'valueFrom')),
    ]),
  ]
  return Object.entries(resourcesByField).find(([field]) => sources.some((source) => at(source, field)))?.[1]
}
