// The objects of the picture: what was asked for, and what scales, protects and exposes it.

import type { ObjectElement, State } from '#common/drawing/scene/scene.ts'
import { requestCostText } from '#src/i18n/explain/views/request-cost.ts'
import { workloadText } from '#src/i18n/explain/views/workload.ts'
import { ownLabels } from '#src/state/views/own-labels.ts'
import type { ObjectName } from '#workers/contract/view-models/object-name.ts'
import type { PodGroup, WorkloadModel } from '#workers/contract/view-models/workload.ts'
import type { SceneContext } from '../kit/scene-picture.ts'

export type WorkloadObjects = Readonly<
  Record<'autoscaler' | 'budget' | 'quota' | 'service', ObjectElement | undefined>
> & {
  readonly owner: ObjectElement
  readonly hasCost: boolean
  readonly configMaps: ReadonlyMap<PodGroup, ObjectElement>
}

type Facts = readonly (string | false | undefined)[]

export function objectElementOf(
  { uid, kind, name }: ObjectName,
  { owner }: WorkloadModel,
  context: SceneContext,
  facts: Facts = [],
): ObjectElement {
  const noun = context.text(workloadText).kind(kind)
  return {
    type: 'object',
    id: uid,
    kind,
    noun,
    name,
    hue: context.hueOf(owner),
    target: { type: 'object', uid },
    facts: facts.flatMap((fact) => fact || []),
  }
}

export function workloadObjects(model: WorkloadModel, context: SceneContext): WorkloadObjects {
  const text = context.text(workloadText)
  const { autoscaler, budget, quota, service } = model
  const stale = service?.staleCount ?? 0
  return {
    owner: ownerObject(model, context),
    hasCost: model.assumedCpuMs !== undefined,
    autoscaler: autoscaler && {
      ...objectElementOf(autoscaler, model, context, [
        ...autoscaler.metrics.split(', '),
        text.range(autoscaler.min, autoscaler.max),
      ]),
      state: model.autoscaling?.isAbove ? { health: 'pending', word: text.aboveTarget } : undefined,
    },
    budget: budget && {
      ...objectElementOf(budget, model, context, [text.evictable(budget.allowed), budget.rule]),
      noun: text.budget,
    },
    // A budget has the same place.
    quota:
      quota && !budget
        ? {
            ...objectElementOf(quota, model, context, [text.quotaUse(quota.used, quota.hard), quota.resource]),
            noun: text.quota,
            gauge: { share: Math.min(1, quota.share), health: quota.share >= 1 ? 'pending' : undefined },
            state: quota.share >= 1 ? { health: 'pending', word: text.full } : undefined,
          }
        : undefined,
    configMaps: new Map(model.groups.flatMap((group) => configMapOf(group, model, context))),
    service: service && {
      ...objectElementOf(service, model, context, [
        text.endpoints(service.endpoints.length - stale),
        stale > 0 && text.stale(stale),
        service.isHeadless && text.headless,
      ]),
    },
  }
}

function configMapOf(group: PodGroup, model: WorkloadModel, context: SceneContext): [PodGroup, ObjectElement][] {
  const { configMap, isCurrent } = group
  if (!configMap) return []
  const object = {
    ...objectElementOf(configMap, model, context, configMap.values),
    id: `${group.owner.uid}/config`,
    isEarlierRevision: !isCurrent,
  }
  return [[group, configMap.uid ? object : { ...object, target: undefined, isAbsent: true }]]
}

/** A ReplicaSet or a Job between the workload and its pods. */
export function childObject(group: PodGroup, model: WorkloadModel, context: SceneContext): ObjectElement {
  const text = context.text(workloadText)
  const { owner, revision, desired, ready, slots, images, change, isCurrent, isOrphaned } = group
  const isNumbered = revision !== undefined && (revision > 1 || hasRevisions(model))
  const runs = slots.some(({ containers }) => containers?.some(({ phase }) => phase === 'running'))
  const facts =
    owner.kind === 'Job'
      ? [text.succeeded(ready, desired)]
      : [
          text.wants(desired),
          group.formerRevision !== undefined && text.wasRevision(group.formerRevision),
          context.seesCauses && !group.configMap && change,
          !runs && images.join(', '),
        ]
  return {
    ...objectElementOf(owner, model, context, [isOrphaned && text.orphaned, ...facts, isNumbered && owner.name]),
    ...(isNumbered && { name: text.revision(revision) }),
    isEarlierRevision: !isCurrent && !isOrphaned,
  }
}

function hasRevisions({ groups }: WorkloadModel): boolean {
  return groups.some(({ isCurrent, isOrphaned }) => !isCurrent && !isOrphaned)
}

function ownerObject(model: WorkloadModel, context: SceneContext): ObjectElement {
  const text = context.text(workloadText)
  const { owner, state, desired, ready, active, job, schedule, groups, assumedCpuMs } = model
  const labels = context.subjects.includes(`detail:${owner.uid}/labels`) ? ownLabels(model.labels) : []
  // A small card has room for one fact, and the pods show the count too.
  const cost = assumedCpuMs !== undefined && context.text(requestCostText).assumes(assumedCpuMs)
  const object = (count: string, facts: Facts): ObjectElement =>
    objectElementOf(owner, model, context, [cost, count, ...labels, ...facts])
  if (state === 'deleted')
    return { ...object('', []), target: undefined, isAbsent: true, state: { health: 'ended', word: text.deleted } }
  if (schedule !== undefined) return object(text.schedule(schedule), [groups.length === 0 && text.noJobs])
  const replicas = { ready, wanted: desired }
  if (job) {
    const ends: Record<string, State> = {
      failed: { health: 'failed', word: 'Failed' },
      complete: { health: 'ok', word: 'Complete' },
    }
    const facts = [
      text.failed(job.failed),
      text.parallelism(job.parallelism),
      text.retries(job.backoffLimit, job.isPerIndex === true),
    ]
    return { ...object(text.succeeded(ready, desired), facts), replicas, state: ends[state ?? ''] }
  }
  // They bound only a rollout. Beside a single revision, they would read as a guarantee against any loss of pods.
  const limits = hasRevisions(model) && model.limits
  const claims = groups[0]?.claims?.length ?? 0
  const facts = [
    active > ready && active !== desired && text.notReady(active - ready),
    claims > 0 && text.claims(claims),
    limits && `maxSurge ${limits.maxSurge} · maxUnavailable ${limits.maxUnavailable}`,
  ]
  return { ...object((ready > desired ? text.readyOver : text.ready)(ready, desired), facts), replicas }
}
