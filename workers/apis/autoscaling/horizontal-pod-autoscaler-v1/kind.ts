import type { KubeObject } from '#workers/apimachinery/object.ts'
import { fillIn, withFields } from '#workers/apimachinery/share.ts'
import { defineImplementation } from '../../lazy-kind.ts'
import { servedVersion } from '../../served-version.ts'
import { implementation as stored } from '../horizontal-pod-autoscaler/kind.ts'
import type { HorizontalPodAutoscaler } from '../types.ts'
import type { HorizontalPodAutoscaler as StoredAutoscaler } from '../v2-types.ts'
import { fromStored, toStored } from './conversion.ts'
import { autoscalingHorizontalPodAutoscalerV1Types } from './types-table.ts'

export const implementation = defineImplementation<KubeObject>({
  ...servedVersion(stored, {
    fromStorage: (object) => fromStored(object as StoredAutoscaler),
    toStorage: (object) => toStored(object as HorizontalPodAutoscaler),
  }),
  types: autoscalingHorizontalPodAutoscalerV1Types,
  defaults: (object) => {
    const { spec } = object as HorizontalPodAutoscaler
    return withFields(object as HorizontalPodAutoscaler, { spec: fillIn(spec, { minReplicas: 1 }) })
  },
})
