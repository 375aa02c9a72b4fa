import type { MessageView, TraceLine } from '#workers/contract/views.ts'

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

const probe = /\/kubelet → (pod |[^:]*: GET \/(healthz|livez|readyz))|^pod .* → \S+\/kubelet: /

/** Whether a line of the trace is routine: a probe, a lease renewal, or a message that no user or client caused. */
export function isBackgroundLine({ type, root, text }: Pick<TraceLine, 'type' | 'root' | 'text'>): boolean {
  if (type === 'write') return text.startsWith('Lease ')
  if (type !== 'message') return false
  return probe.test(text) || (root === 0 && !/\/visitors\b|^pod .* → pod /.test(text))
}
