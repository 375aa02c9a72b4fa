import { expect, test } from 'vitest'
import { isBackgroundLine, isBackgroundTraffic } from './background-traffic.ts'

const message = { from: 'worker-1/kubelet', to: 'control-plane/kube-apiserver', shape: 'write', root: 0 } as const
const lease = 'PUT /apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/worker-1'

test.each([
  { label: lease },
  { label: lease, root: 7 },
  { label: 'GET /healthz', shape: 'packet', to: 'pod:a', root: 7 },
  { label: 'MsgHeartbeat term 2', shape: 'raft' },
  { label: 'GET /api/v1/namespaces/default/services/kubernetes', shape: 'read' },
] as const)('$label is background traffic', (change) => {
  expect(isBackgroundTraffic({ ...message, ...change })).toBe(true)
})

test.each([
  { label: 'GET /api/v1/nodes', root: 7 },
  { label: 'POST /apis/batch/v1/namespaces/default/jobs' },
  { label: 'MODIFIED Pod shop/cart-1', shape: 'watch' },
  { label: 'MsgVote term 3', shape: 'raft' },
  { label: 'GET /', shape: 'packet', from: 'visitors/visitors', to: 'pod:a' },
  { label: lease, held: { between: ['worker-1', 'control-plane'], untilMs: 9 } },
] as const)('$label is shown', (change) => {
  expect(isBackgroundTraffic({ ...message, ...change })).toBe(false)
})

test.each([
  ['message', 0, 'control-plane/kubelet → control-plane/etcd: GET /livez', true],
  ['message', 7, 'worker-1/kubelet → pod web-1: GET /', true],
  ['write', 0, 'Lease kube-node-lease/worker-1 modified at revision 9', true],
  ['message', 7, 'laptop/kubectl → control-plane/kube-apiserver: GET /healthz', false],
  ['message', 0, 'visitors/visitors → pod web-1: GET /', false],
  ['write', 0, 'Job default/backup created at revision 9', false],
] as const)('the trace hides routine lines: %s %i %s', (type, root, text, isHidden) => {
  expect(isBackgroundLine({ type, root, text })).toBe(isHidden)
})
