// The model of `workload:NAME`: how do I get the pods that I asked for?

import { formatMetrics } from '#workers/apis/autoscaling/horizontal-pod-autoscaler/metrics-cell.ts'
import type { HorizontalPodAutoscaler } from '#workers/apis/autoscaling/v2-types.ts'
import { isPodReady } from '#workers/apis/core/pod/conditions.ts'
import type { Pod, Service } from '#workers/apis/core/types.ts'
import { rolloutLimits } from '#workers/cluster/explain/rollout-limits.ts'
import type { ViewContent } from '#workers/contract/view-models/view-result.ts'
import type { WorkloadModel } from '#workers/contract/view-models/workload.ts'
import { servicesSelecting, trafficTargetsOf } from '../traffic-targets.ts'
import { nameOf, type ViewContext } from '../view-context.ts'
import { controllerActions } from './controller-actions.ts'
import { disruptionOf } from './disruption.ts'
import { findDeletedWorkload, orphanGroups } from './orphans.ts'
import { isActive, podGroups } from './pod-groups.ts'
import { portForwardOf } from './port-forward.ts'
import { quotaUse } from './quota-use.ts'
import { withConfigMaps } from './revision-config-maps.ts'
import { desiredOf, podSpecOf, templateOf, type Workload, workloadKinds } from './workload.ts'
import { workloadState } from './workload-state.ts'

export function queryWorkload(
  context: ViewContext,
  subject: string,
  named: readonly string[] = [],
): ViewContent<WorkloadModel> | undefined {
  const existing = context.find<Workload>(workloadKinds, subject)
  const workload = existing ?? findDeletedWorkload(context, subject)
  if (!workload) return undefined
  const { kind, metadata, spec, status } = workload
  const owner = nameOf(workload)
  const groups = existing ? withConfigMaps(context, podGroups(context, workload)) : []
  const labels = templateOf(workload)?.metadata?.labels
  const services = servicesSelecting(context, metadata.namespace, labels)
  const autoscaler = context
    .list<HorizontalPodAutoscaler>('HorizontalPodAutoscaler', metadata.namespace)
    .find(({ spec: { scaleTargetRef } }) => scaleTargetRef.kind === kind && scaleTargetRef.name === metadata.name)
  const uids = new Set([owner.uid, autoscaler?.metadata.uid ?? '', ...groups.map((group) => group.owner.uid)])
  const activePods = context
    .list<Pod>('Pod', metadata.namespace)
    .filter((pod) => isActive(pod) && pod.metadata.ownerReferences?.some(({ uid }) => uids.has(uid)))
  const counts = {
    desired: desiredOf(workload),
    ready: groups.reduce((sum, group) => sum + group.ready, 0),
    active: activePods.length,
  }
  const [service] = services
  const { autoscaling } = context.viewState.objects.get(autoscaler?.metadata.uid ?? '') ?? {}
  const partition = spec.updateStrategy?.rollingUpdate?.partition ?? 0
  const { topologySpreadConstraints, affinity } = podSpecOf(workload) ?? {}
  const limits = rolloutLimits(workload)
  const model: WorkloadModel = {
    owner,
    labels: metadata.labels ?? {},
    state: existing ? workloadState(workload, groups, activePods) : 'deleted',
    ...counts,
    assumedCpuMs: context.assumedCpuMs(workload),
    containers: (podSpecOf(workload)?.containers ?? []).map(({ name, image = '' }) => ({ name, image })),
    ...(limits && { limits }),
    ...(partition > 0 && { partition }),
    groups: [...groups, ...orphanGroups(context, workload)],
    actions: controllerActions(context, uids, groups),
    ...disruptionOf(context, workload, groups, named),
    ...quotaUse(context, metadata.namespace),
    ...((topologySpreadConstraints ?? affinity?.podAntiAffinity) && { isSpread: true }),
    ...(autoscaler && { autoscaler: autoscalerOf(autoscaler) }),
    ...(autoscaling?.to === counts.desired && { autoscaling }),
    ...(service && { service: serviceOf(context, service) }),
    ...(!service && portForwardOf(context, groups)),
    ...(kind === 'Job' && {
      job: {
        parallelism: spec.parallelism ?? 1,
        failed: status?.failed ?? 0,
        backoffLimit: spec.backoffLimitPerIndex ?? spec.backoffLimit ?? 6,
        ...(spec.backoffLimitPerIndex !== undefined && { isPerIndex: true }),
      },
    }),
    ...(spec.schedule !== undefined && { schedule: spec.schedule }),
  }
  return {
    model,
    ...(existing && { subject: owner }),
    trafficTargets: services.flatMap((one) => trafficTargetsOf(context, one)),
  }
}

function autoscalerOf(autoscaler: HorizontalPodAutoscaler): NonNullable<WorkloadModel['autoscaler']> {
  const { minReplicas = 1, maxReplicas, metrics = [] } = autoscaler.spec
  const current = autoscaler.status?.currentMetrics ?? []
  return {
    ...nameOf(autoscaler),
    min: minReplicas,
    max: maxReplicas,
    metrics: formatMetrics(metrics, current),
  }
}

function serviceOf(context: ViewContext, service: Service): NonNullable<WorkloadModel['service']> {
  const endpoints = context.viewState.endpoints.of(service).pods
  const listed = new Set(service.spec.publishNotReadyAddresses ? [] : endpoints)
  const staleCount = context
    .list<Pod>('Pod', service.metadata.namespace)
    .filter((pod) => listed.has(pod.metadata.uid ?? '') && !(isActive(pod) && isPodReady(pod))).length
  return {
    ...nameOf(service),
    endpoints,
    ...(service.spec.clusterIP === 'None' && { isHeadless: true }),
    ...(staleCount > 0 && { staleCount }),
  }
}
