// Follows a deleted pod to its removal, and its replacement to Ready.
import { controllerOf } from '../../apimachinery/object.ts'
import type { Pod } from '../../apis/core/types.ts'
import { watchEndpointRemoval } from './endpoint-steps.ts'
import { followWorkload } from './pod-steps.ts'
import type { StepList } from './step-list.ts'
import type { TraceContext, Write } from './trace-context.ts'

export function followDeletion(list: StepList, context: TraceContext, deletion: Write): void {
  const pod = deletion.object as Pod
  const { uid, name } = deletion.ref
  const node = pod.spec.nodeName ?? ''
  const owner = controllerOf(pod)
  const addRemoval = (record: Write): void => {
    list.add(owner ? 'removed' : 'not-replaced', record, { name }, { path: context.pathOf(record) })
  }
  if (owner) followWorkload(list, context, owner.uid)
  if (deletion.verb === 'deleted') return addRemoval(deletion)
  const seconds = pod.metadata.deletionGracePeriodSeconds ?? 0
  list.add('terminating', deletion, { name, seconds }, { path: context.pathOf(deletion).slice(-1), objects: [uid] })
  watchEndpointRemoval(list, context, new Set([uid]))
  list.waitFor((record) => {
    if (record.type === 'runtime' && record.pod.uid === uid && record.change === 'exited' && !list.has('stop'))
      list.add(
        'stop',
        record,
        { name, node },
        { path: [`${node}/kubelet`, `${node}/containerd`], objects: [uid], machines: [node] },
      )
    if (record.type !== 'write' || record.ref.uid !== uid || record.verb !== 'deleted') return false
    addRemoval(record)
    return true
  })
}
