// The card of a workload or a bare pod, with what it mounts and what governs it.

import { controllerOf, type KubeObject } from '#workers/apimachinery/object.ts'
import { isPodReady } from '#workers/apis/core/pod/conditions.ts'
import type { PersistentVolumeClaim, Pod, PodTemplateSpec } from '#workers/apis/core/types.ts'
import { type AppBadge, type AppCard, type AppRow, maxPodsPerCard } from '#workers/contract/view-models/app.ts'
import { containerSummaries } from '../../projection/container-summaries.ts'
import { ObjectIndex } from '../../references/object-index.ts'
import { enclosingItem, refersTo } from '../../references/reference-queries.ts'
import { isInEveryNamespace, referencesOf } from '../../references/references-of.ts'
import { nameOf, type ViewContext } from '../view-context.ts'
import { desiredOf, templateOf, type Workload } from '../workload/workload.ts'
import { idOf, lookUp, plainCard } from './card.ts'
import { dataOf } from './data-of.ts'

type Governor = KubeObject & {
  readonly spec?: {
    readonly minReplicas?: number
    readonly maxReplicas?: number

    readonly minAvailable?: number | string
    readonly maxUnavailable?: number | string
  }
}

export function podTemplateOf(workload: KubeObject): Partial<PodTemplateSpec> {
  return (workload.kind === 'Pod' ? (workload as PodTemplateSpec) : templateOf(workload as Workload)) ?? {}
}

export function hasFinished(object: KubeObject): boolean {
  const { phase, conditions = [] } = (object as Pod).status ?? {}
  return object.kind === 'Job'
    ? conditions.some(({ type, status }) => (type === 'Complete' || type === 'Failed') && status === 'True')
    : phase === 'Succeeded' || phase === 'Failed'
}

/** `owned` are its pods, and the ReplicaSets or Jobs in between. */
export function workloadCard(context: ViewContext, workload: Workload, owned: readonly KubeObject[]): AppCard {
  const pods = owned.filter((one): one is Pod => one.kind === 'Pod')

  const claims = claimTemplateRows(context, workload)
  const rows = [...referenceRows(context, workload), ...claims.rows]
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
    assumedCpuMs: context.assumedCpuMs(workload),
    data: dataOf(
      context,
      workload,
      [...rows.filter(({ kind }) => kind === 'PersistentVolumeClaim'), ...claims.objects.map(nameOf)],
      pods,
    ),
    replicaSets: context
      .ownedBy<Workload>('ReplicaSet', workload)
      .filter((one) => desiredOf(one) > 0 || pods.some((pod) => controllerOf(pod)?.uid === one.metadata.uid))
      .map(nameOf),
    ...(hasFinished(workload) && { isFinished: true }),
    members: [workload, ...owned, ...rows, ...claims.objects, ...badges].map(idOf),
  }
}

export function podTiles(context: ViewContext, pods: readonly Pod[]): Pick<AppCard, 'pods' | 'podCount'> {
  const isSettled = (pod: Pod): number => Number(isPodReady(pod) || isDone(pod))
  const shown = [...pods].sort((a, b) => isSettled(a) - isSettled(b)).slice(0, maxPodsPerCard)
  return {
    pods: shown.map((pod) => ({ ...context.podSummary(pod), containers: containerSummaries(pod) })),
    podCount: pods.length,
  }
}

function isDone({ status }: Pod): boolean {
  return status?.phase === 'Succeeded'
}

/** An optional reference to an object that does not exist has no row. */
function referenceRows(context: ViewContext, workload: Workload): readonly AppRow[] {
  const references = referencesOf(workload).filter(
    ({ kind, name, isPrefix }) => !isPrefix && !isInEveryNamespace(kind, name),
  )
  const rows = new Map<string, AppRow>()
  for (const kind of ['ConfigMap', 'Secret', 'PersistentVolumeClaim'])
    for (const { namespace, name, isOptional } of references.filter((one) => one.kind === kind)) {
      if (rows.has(`${kind}/${name}`)) continue
      const object = lookUp(context, kind, namespace, name)
      if (object.uid === '' && isOptional) continue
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
  const objects: KubeObject[] = []
  const rows = referencesOf(workload)
    .filter(({ isPrefix }) => isPrefix)
    .map((reference): AppRow => {
      const { kind, namespace } = reference
      const template = enclosingItem(workload, reference) as PersistentVolumeClaim
      const claims = new ObjectIndex(context.list(kind, namespace)).targetsOf(reference) as PersistentVolumeClaim[]
      objects.push(...claims)
      return {
        uid: (claims.find(isUnbound) ?? claims[0])?.metadata.uid ?? '',
        kind: 'PersistentVolumeClaim',
        namespace,
        name: (claims.length === 1 && claims[0]?.metadata.name) || `${reference.name}*`,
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
  const badges = (kind: string, labelOf: (spec: NonNullable<Governor['spec']>) => string): AppBadge[] =>
    context
      .list<Governor>(kind, nameOf(workload).namespace)
      .filter((one) => refersTo(one, workload))
      .map((one) => ({ ...nameOf(one), label: labelOf(one.spec ?? {}) }))
  return [
    ...badges(
      'HorizontalPodAutoscaler',
      ({ minReplicas = 1, maxReplicas }) => `replicas ${minReplicas}–${maxReplicas}`,
    ),
    ...badges('PodDisruptionBudget', ({ minAvailable, maxUnavailable = 0 }) =>
      minAvailable === undefined ? `maxUnavailable ${maxUnavailable}` : `minAvailable ${minAvailable}`,
    ),
    ...badges('NetworkPolicy', () => ''),
  ]
}
