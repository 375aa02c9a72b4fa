// Sets a pod's priority from its PriorityClass, and rejects a pod that specifies a different one. Like
// plugin/pkg/admission/priority.
import type { KubeObject } from '#workers/apimachinery/object.ts'
import { joined } from '#workers/apimachinery/share.ts'
import { forbiddenStatus } from '#workers/apimachinery/status-error.ts'
import type { Pod } from '#workers/apis/core/types.ts'
import type { PriorityClass } from '#workers/apis/scheduling/types.ts'
import { reject } from '../status-error.ts'
import type { AdmissionPlugin, Attributes, Lookup } from './admission.ts'

type Priority = { readonly className: string; readonly value: number; readonly preemptionPolicy: string }

const group = 'scheduling.k8s.io'
const none: Priority = { className: '', value: 0, preemptionPolicy: 'PreemptLowerPriority' }

export const priority: AdmissionPlugin = {
  name: 'Priority',
  admit: (attributes, object, lookup) => {
    const { kind, operation, subresource, old } = attributes
    if (kind.group !== '' || kind.plural !== 'pods' || subresource !== '') return object
    const pod = object as Pod
    return (
      operation === 'CREATE' ? admitNew(attributes, pod, lookup) : keep(pod, old as Pod | undefined)
    ) as KubeObject
  },
  validate: ({ kind, operation, object, name }, lookup) => {
    if (kind.group !== group || kind.plural !== 'priorityclasses' || operation === 'DELETE') return
    if ((object as PriorityClass | undefined)?.globalDefault !== true) return
    const other = defaultClass(lookup)
    if (other === undefined || other.metadata.name === name) return
    const detail = `PriorityClass ${JSON.stringify(other.metadata.name)} is already marked as default. Only one default can exist`
    reject(forbiddenStatus(kind, name, detail))
  },
}

function admitNew({ kind, name }: Attributes, pod: Pod, lookup: Lookup): Pod {
  const { spec } = pod
  const computed = priorityOf(spec?.priorityClassName ?? '', lookup)
  if (computed === undefined)
    reject(forbiddenStatus(kind, name, `no PriorityClass with name ${spec?.priorityClassName} was found`))
  const given = 'must not be provided in pod spec; priority admission controller computed'
  if (spec?.priority !== undefined && spec.priority !== computed.value) {
    const detail = `the integer value of priority (${spec.priority}) ${given} ${computed.value} from the given PriorityClass name`
    reject(forbiddenStatus(kind, name, detail))
  }
  if (spec?.preemptionPolicy && spec.preemptionPolicy !== computed.preemptionPolicy) {
    const detail = `the string value of PreemptionPolicy (${spec.preemptionPolicy}) ${given} ${computed.preemptionPolicy} from the given PriorityClass name`
    reject(forbiddenStatus(kind, name, detail))
  }
  const { className, value, preemptionPolicy } = computed
  const filled = { priority: value, preemptionPolicy }
  const named = className === '' ? filled : { priorityClassName: className, ...filled }
  return { ...pod, spec: joined(spec ?? {}, named) } as Pod
}

/** An update that omits the priority keeps the existing one. */
function keep(pod: Pod, old: Pod | undefined): Pod {
  if (!pod.spec || !old?.spec || pod.spec.priority !== undefined || old.spec.priority === undefined) return pod
  return { ...pod, spec: { ...pod.spec, priority: old.spec.priority } }
}

function priorityOf(className: string, lookup: Lookup): Priority | undefined {
  if (className === '') {
    const found = defaultClass(lookup)
    return found ? fromClass(found) : none
  }
  const found = lookup.get('priorityclasses', group, '', className) as PriorityClass | undefined
  return found && fromClass(found)
}

/** If several classes are the global default, the lowest wins. */
function defaultClass(lookup: Lookup): PriorityClass | undefined {
  const classes = lookup.list('priorityclasses', group, '') as unknown as PriorityClass[]
  return classes.filter((one) => one.globalDefault === true).sort((a, b) => (a.value ?? 0) - (b.value ?? 0))[0]
}

function fromClass({ metadata, value = 0, preemptionPolicy = 'PreemptLowerPriority' }: PriorityClass): Priority {
  return { className: metadata.name, value, preemptionPolicy }
}
