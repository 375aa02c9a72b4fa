// The card of a workload or a bare pod, with what it mounts and what governs it.

import { matchesLabelSelector } from '#workers/apimachinery/label-selector.ts'
import type { KubeObject } from '#workers/apimachinery/object.ts'
import { isPodReady } from '#workers/apis/core/pod/conditions.ts'
import type { PersistentVolumeClaim, Pod, PodSpec, PodTemplateSpec } from '#workers/apis/core/types.ts'
import { type AppBadge, type AppCard, type AppRow, maxPodsPerCard } from '#workers/contract/view-models/app.ts'
import { nameOf, type ViewContext } from '../view-context.ts'
import { desiredOf, templateOf, type Workload } from '../workload/workload.ts'
import { idOf, lookUp, plainCard } from './card.ts'

type LabelSelector = Parameters<typeof matchesLabelSelector>[0]

type Governor = KubeObject & {
  readonly spec?: {
    readonly scaleTargetRef?: { readonly kind: string; readonly name: string }
    readonly minReplicas?: number
    readonly maxReplicas?: number
    readonly selector?: LabelSelector
    readonly podSelector?: LabelSelector
    readonly minAvailable?: number | string
    readonly maxUnavailable?: number | string
  }
}

export function podTemplateOf(workload: KubeObject): Partial<PodTemplateSpec> {
  return (workload.kind === 'Pod' ? (workload as PodTemplateSpec) : templateOf(workload as Workload)) ?? {}
}

/** `owned` are its pods, and the ReplicaSets or Jobs in between. */
export function workloadCard(context: ViewContext, workload: Workload, owned: readonly KubeObject[]): AppCard {
  const pods = owned.filter((one): one is Pod => one.kind === 'Pod')
  const { spec } = podTemplateOf(workload)
  const claims = claimTemplateRows(context, workload)
  const rows = [...(spec ? referenceRows(context, nameOf(workload).namespace, spec) : []), ...claims.rows]
  const badges = badgesOf(context, workload)
  const ready =
    workload.kind === 'Job'
      ? (workload.status?.succeeded ?? 0)
      : pods.filter((pod) => isPodReady(pod) && !pod.metadata.deletionTimestamp).length
  return {
    ...plainCard('workload', nameOf(workload)),
    ...podTiles(context, pods),
    details: workload.spec.schedule ? [workload.spec.schedule] : [],
    ...(workload.kind !== 'CronJob' && { replicas: { ready, desired: desiredOf(workload) } }),
    rows,
    badges,
    members: [workload, ...owned, ...rows, ...claims.objects, ...badges].map(idOf),
  }
}

export function podTiles(context: ViewContext, pods: readonly Pod[]): Pick<AppCard, 'pods' | 'podCount'> {
  const isSettled = (pod: Pod): number => Number(isPodReady(pod) || isDone(pod))
  const shown = [...pods].sort((a, b) => isSettled(a) - isSettled(b)).slice(0, maxPodsPerCard)
  return { pods: shown.map((pod) => context.podSummary(pod)), podCount: pods.length }
}

function isDone({ status }: Pod): boolean {
  return status?.phase === 'Succeeded'
}

/** An optional reference to an object that does not exist has no row. */
function referenceRows(context: ViewContext, namespace: string, spec: PodSpec): readonly AppRow[] {
  type Reference = { readonly name?: string | undefined; readonly optional?: boolean | undefined } | undefined
  const containers = [...(spec.initContainers ?? []), ...spec.containers]
  const values = containers.flatMap(({ env = [] }) => env.map(({ valueFrom }) => valueFrom))
  const sources = containers.flatMap(({ envFrom = [] }) => envFrom)
  // Admission adds the token's volume to every pod.
  const volumes = (spec.volumes ?? []).filter(({ name }) => !name.startsWith('kube-api-access-'))
  const projected = volumes.flatMap((volume) => volume.projected?.sources ?? [])
  const references: Readonly<Record<string, readonly Reference[]>> = {
    ConfigMap: [
      ...sources.map((one) => one.configMapRef),
      ...values.map((one) => one?.configMapKeyRef),
      ...[...volumes, ...projected].map((one) => one.configMap),
    ],
    Secret: [
      ...sources.map((one) => one.secretRef),
      ...values.map((one) => one?.secretKeyRef),
      ...volumes.map(({ secret }) => ({ name: secret?.secretName, optional: secret?.optional })),
      ...projected.map((one) => one.secret),
    ],
    PersistentVolumeClaim: volumes.map((one) => ({ name: one.persistentVolumeClaim?.claimName })),
  }
  const rows = new Map<string, AppRow>()
  for (const [kind, list] of Object.entries(references))
    for (const { name, optional } of list.filter((one) => one !== undefined)) {
      if (!name || rows.has(`${kind}/${name}`)) continue
      const object = lookUp(context, kind, namespace, name)
      if (object.uid === '' && optional) continue
      const claim =
        kind === 'PersistentVolumeClaim'
          ? context.find<PersistentVolumeClaim>([kind], `${namespace}/${name}`)
          : undefined
      rows.set(`${kind}/${name}`, { ...object, detail: sizeOf(claim), isPending: claim ? isUnbound(claim) : false })
    }
  return [...rows.values()]
}

/** One row for each of a StatefulSet's templates. It opens an unbound claim if there is one. */
function claimTemplateRows(context: ViewContext, workload: Workload): { rows: AppRow[]; objects: KubeObject[] } {
  const { namespace, name } = nameOf(workload)
  const templates = (workload.spec as { volumeClaimTemplates?: readonly PersistentVolumeClaim[] }).volumeClaimTemplates
  const objects: KubeObject[] = []
  const rows = (templates ?? []).map((template): AppRow => {
    const prefix = `${template.metadata.name}-${name}-`
    const claims = context
      .list<PersistentVolumeClaim>('PersistentVolumeClaim', namespace)
      .filter(({ metadata }) => metadata.name.startsWith(prefix) && /^\d+$/.test(metadata.name.slice(prefix.length)))
    objects.push(...claims)
    return {
      uid: (claims.find(isUnbound) ?? claims[0])?.metadata.uid ?? '',
      kind: 'PersistentVolumeClaim',
      namespace,
      name: template.metadata.name,
      detail: sizeOf(template),
      isPending: claims.some(isUnbound),
    }
  })
  return { rows, objects }
}

function sizeOf(claim: PersistentVolumeClaim | undefined): string {
  return String(claim?.spec?.resources?.requests?.['storage'] ?? '')
}

function isUnbound({ status }: PersistentVolumeClaim): boolean {
  return status?.phase !== 'Bound'
}

function badgesOf(context: ViewContext, workload: Workload): readonly AppBadge[] {
  const { kind, namespace, name } = nameOf(workload)
  const labels = podTemplateOf(workload).metadata?.labels
  const selects = (selector: LabelSelector | undefined): boolean =>
    selector !== undefined && matchesLabelSelector(selector, labels)
  const badges = (of: string, labelOf: (spec: NonNullable<Governor['spec']>) => string | false): AppBadge[] =>
    context.list<Governor>(of, namespace).flatMap((one) => {
      const label = labelOf(one.spec ?? {})
      return label ? [{ ...nameOf(one), label }] : []
    })
  return [
    ...badges(
      'HorizontalPodAutoscaler',
      ({ scaleTargetRef: target, minReplicas = 1, maxReplicas }) =>
        target?.kind === kind && target.name === name && `HPA ${minReplicas}–${maxReplicas}`,
    ),
    ...badges(
      'PodDisruptionBudget',
      ({ selector, minAvailable, maxUnavailable = 0 }) =>
        selects(selector) && (minAvailable === undefined ? `PDB max ${maxUnavailable}` : `PDB min ${minAvailable}`),
    ),
    ...badges('NetworkPolicy', ({ podSelector = {} }) => selects(podSelector) && 'NetworkPolicy'),
  ]
}
