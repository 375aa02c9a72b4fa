import type { MessageView } from '../../workers/contract/views.ts'

const heartbeat = /\/leases\/|^\w+ Lease |^MsgHeartbeat|^BOOKMARK/
const userObjectChange =
  /^(POST|PUT|PATCH|DELETE) \S*\/namespaces\/(?!kube-)|^(ADDED|MODIFIED|DELETED) \w+ (?!kube-)[^/]+\//
const electionOrLifecycle = /^Msg(Pre)?Vote|^(Run|Stop)PodSandbox|^(Create|Start|Stop)Container|^PullImage/

/**
 * Whether a message is routine: a health check, a lease renewal, a Raft heartbeat or other periodic work. Work that a
 * timer starts on the user's objects, such as a CronJob run or a container restart, is not.
 */
export function isBackgroundTraffic(
  message: Pick<MessageView, 'from' | 'to' | 'shape' | 'label' | 'root' | 'held'>,
): boolean {
  const { from, to, shape, label } = message
  // A message that is stuck on a cut link shows where the fault is.
  if (message.held) return false
  if (heartbeat.test(label)) return true
  if (shape === 'packet' && [from, to].some((end) => end.endsWith('/kubelet'))) return true
  if (message.root !== 0) return false
  if (shape === 'packet') return ![from, to].some((end) => end.startsWith('pod:') || end.endsWith('/visitors'))
  return !userObjectChange.test(label) && !electionOrLifecycle.test(label)
}
