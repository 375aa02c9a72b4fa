import { interned } from '#workers/apimachinery/interned.ts'
import { joined, withFields } from '#workers/apimachinery/share.ts'
import { defineKind } from '../../define-kind.ts'
import { lazyUpdate } from '../../lazy-update.ts'
import { keepSpec, updateSpec } from '../../strategy.ts'
import type { Pod, PodCondition } from '../types.ts'
import { isPodTerminal } from './conditions.ts'
import { defaultPod } from './defaults.ts'
import { withLabelValues } from './label-keys.ts'
import { oldAnnotationRules } from './old-annotations.ts'
import { podQosClass } from './qos-class.ts'
import { rareFieldRules } from './rare-fields.ts'
import { podColumns } from './table.ts'
import { validatePod, validatePodStatusUpdate } from './validation.ts'
import { podWarnings } from './warnings.ts'

const update = lazyUpdate<Pod>(async () => (await import('./update-validation.ts')).validatePodUpdate)

/** A group of containers that run together on one node. */
export const podKind = defineKind<Pod>({
  group: '',
  kind: 'Pod',
  plural: 'pods',
  shortNames: ['po'],
  categories: ['all'],
  namespaced: true,
  defaults: defaultPod,
  openForUpdate: update.open,
  strategy: {
    prepareForCreate: (admitted) => {
      const pod = rareFieldRules()?.withPodRequests(admitted) ?? admitted
      const spec = withLabelValues(oldAnnotationRules()?.withAppArmorFields(pod) ?? pod.spec, pod.metadata)
      return joined(pod, {
        metadata: joined(pod.metadata, { generation: 1 }),
        spec: (spec.terminationGracePeriodSeconds ?? 0) < 0 ? joined(spec, { terminationGracePeriodSeconds: 1 }) : spec,
        status: { phase: 'Pending', ...gatedCondition(pod), qosClass: podQosClass(pod) },
      })
    },
    prepareForUpdate: updateSpec,
    validate: validatePod,
    validateUpdate: update.validate,
    warnings: podWarnings,
    gracePeriodSeconds,
  },
  status: {
    strategy: {
      intern: internConditions,
      // Preserve the owner references, which old kubelets corrupted, and the QoS class, which is set on creation.
      prepareForUpdate: (pod, old) => ({
        ...keepSpec(pod, old),
        metadata: withFields(pod.metadata, { ownerReferences: old.metadata.ownerReferences }),
        status: pod.status?.qosClass === undefined ? { ...pod.status, qosClass: old.status?.qosClass } : pod.status,
      }),
      validate: () => [],
      validateUpdate: validatePodStatusUpdate,
    },
  },
  columns: podColumns,
  rowConditions,
  selectableFields: ({ spec, status }) => ({
    'spec.nodeName': spec?.nodeName ?? '',
    'spec.restartPolicy': spec?.restartPolicy ?? '',
    'spec.schedulerName': spec?.schedulerName ?? '',
    'spec.serviceAccountName': spec?.serviceAccountName ?? '',
    'spec.hostNetwork': String(spec?.hostNetwork ?? false),
    'status.phase': status?.phase ?? '',
    'status.podIP': status?.podIP ?? '',
    // The selector is accepted, but the API server never populates its value.
    'status.podIPs': '',
    'status.nominatedNodeName': status?.nominatedNodeName ?? '',
  }),
  watchIndex: 'spec.nodeName',
})

/** Replicas that start in the same seconds have equal conditions. */
function internConditions(pod: Pod, old: Pod): Pod {
  const conditions = pod.status?.conditions
  if (!conditions || conditions === old.status?.conditions) return pod
  return { ...pod, status: joined(pod.status ?? {}, { conditions: interned(conditions) }) }
}

const completed = { type: 'Completed', status: 'True' }
const succeeded = [{ ...completed, reason: 'Succeeded', message: 'The pod has completed successfully.' }]
const failed = [{ ...completed, reason: 'Failed', message: 'The pod failed.' }]

/** Like printPod. */
function rowConditions({ status }: Pod) {
  return status?.phase === 'Succeeded' ? succeeded : status?.phase === 'Failed' ? failed : undefined
}

/** Like podStrategy.CheckGracefulDelete. An unscheduled or finished pod is deleted immediately. */
function gracePeriodSeconds(pod: Pod, asked: number | undefined): number {
  if (!pod.spec.nodeName || isPodTerminal(pod)) return 0
  const seconds = asked ?? pod.spec.terminationGracePeriodSeconds ?? 0
  return seconds < 0 ? 1 : seconds
}

/**
 * A pod with scheduling gates is created with a condition that explains why it is not scheduled. Like
 * applySchedulingGatedCondition.
 */
function gatedCondition(pod: Pod): Pod['status'] {
  if (!pod.spec.schedulingGates?.length) return {}
  const message = 'Scheduling is blocked due to non-empty scheduling gates'
  const since = { lastProbeTime: null, lastTransitionTime: pod.metadata.creationTimestamp }
  const condition = { type: 'PodScheduled', status: 'False', ...since, reason: 'SchedulingGated', message }
  return { conditions: [condition as unknown as PodCondition] }
}
