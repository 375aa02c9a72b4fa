import type { Deployment } from '../../apis/apps/types.ts'
import {
  fenceposts,
  isRollingUpdate,
} from '../../control-plane/kube-controller-manager/controllers/deployment/rollout-plan.ts'

/** maxSurge and maxUnavailable as numbers of pods. Undefined unless the workload is a Deployment with rolling updates. */
export function rolloutLimits(workload: {
  readonly kind?: string | undefined
}): { readonly maxSurge: number; readonly maxUnavailable: number } | undefined {
  const deployment = workload as Deployment
  return workload.kind === 'Deployment' && isRollingUpdate(deployment) ? fenceposts(deployment) : undefined
}
