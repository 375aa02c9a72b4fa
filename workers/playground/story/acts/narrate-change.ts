// Chooses the acts for a write: by the kind of object and by who wrote it, never by the command.
import { builtInKind } from '../object-facts.ts'
import type { Story } from '../story.ts'
import type { Change, TraceContext } from '../trace-context.ts'
import { narrateAutoscaling, narrateJob, narrateOwnership, narrateReplicaSet } from './controllers.ts'
import { narrateNode } from './machines.ts'
import { narratePod } from './pods.ts'
import { narrateEndpoints, narrateService } from './services.ts'
import { narrateClaim, narrateDefaultClass, narrateVolume } from './storage.ts'
import { narrateAnyWrite, narrateOwnWrite, narrateProgramWrite } from './writes.ts'

type Act = (story: Story, context: TraceContext, change: Change<never>) => void

const actsByKind: Readonly<Record<string, Act>> = {
  Pod: narratePod,
  Service: narrateService,
  ReplicaSet: narrateReplicaSet,
  Job: narrateJob,
  EndpointSlice: narrateEndpoints,
  PersistentVolumeClaim: narrateClaim,
  PersistentVolume: narrateVolume,
  Node: narrateNode,
}
const bookkeeping = /^(Endpoints|EndpointSlice|IPAddress|ControllerRevision|CSINode)$/
/** What they do beyond the acts above is bookkeeping. */
const wordedActors =
  /^(kube-(apiserver|addon-manager|controller-manager|scheduler)|cloud-controller-manager|kubelet|kubeadm)$/

/** `isOwn`: the action's own client sent the request. */
export function narrateChange(story: Story, context: TraceContext, change: Change, isOwn: boolean): void {
  const kind = builtInKind(change.after)
  const stepCount = story.steps.length
  if (isOwn && change.origin) narrateOwnWrite(story, context, change, change.origin)
  if (isOwn && kind === 'PersistentVolumeClaim') narrateDefaultClass(story, change)
  if (isOwn && kind !== 'Pod' && kind !== 'Service') return
  if (change.actor === 'kube-controller-manager' && !bookkeeping.test(kind)) {
    narrateOwnership(story, context, change)
    narrateAutoscaling(story, context, change)
  }
  actsByKind[kind]?.(story, context, change as Change<never>)
  if (isOwn || story.steps.length > stepCount || wordedActors.test(change.actor)) return
  if (change.isByUserProgram) return narrateProgramWrite(story, context, change)
  // Network plugins keep their state in the annotations of pods and nodes.
  if (change.write.verb === 'modified' && (kind === 'Pod' || kind === 'Node')) return
  if (!bookkeeping.test(kind) && !kind.startsWith('PersistentVolume')) narrateAnyWrite(story, context, change)
}
