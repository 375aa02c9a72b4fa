import { describe, expect, test } from 'vitest'
import type { Node, Service, ServiceSpec } from '#workers/apis/core/types.ts'
import {
  balancerSpec,
  cleanupFinalizer,
  isBehindBalancers,
  needsCleanup,
  needsUpdate,
  wantsLoadBalancer,
} from './service-changes.ts'

const ports = [{ port: 80, nodePort: 30080, protocol: 'TCP' }] as const

function service(spec: Partial<ServiceSpec> = {}, metadata: Partial<Service['metadata']> = {}): Service {
  return {
    metadata: { name: 'web', namespace: 'default', uid: 'u', ...metadata },
    spec: { type: 'LoadBalancer', ports, ...spec },
  }
}

function node(metadata: Partial<Node['metadata']>, spec: Node['spec'] = {}): Node {
  return { metadata: { name: 'worker-1', ...metadata }, spec }
}

describe('a Service', () => {
  test('with a load balancer class is left to whoever serves that class', () => {
    expect(wantsLoadBalancer(service())).toBe(true)
    expect(wantsLoadBalancer(service({ loadBalancerClass: 'example.com/other' }))).toBe(false)
  })

  test('is cleaned up after when it goes or needs no load balancer any more, if it has had one', () => {
    const had = { finalizers: [cleanupFinalizer] }
    const deletionTimestamp = '2026-01-01T00:00:00Z'
    expect(needsCleanup(service({}, had))).toBe(false)
    expect(needsCleanup(service({}, { ...had, deletionTimestamp }))).toBe(true)
    expect(needsCleanup(service({ type: 'ClusterIP' }, had))).toBe(true)
    expect(needsCleanup(service({ type: 'ClusterIP' }))).toBe(false)
  })

  test('is looked at again when its ports change, and not when its selector does', () => {
    expect(needsUpdate(service(), service({ ports: [{ port: 81, nodePort: 30080 }] }))).toBe(true)
    expect(needsUpdate(service(), service({ selector: { app: 'other' } }))).toBe(false)
    expect(needsUpdate(service({ type: 'ClusterIP' }), service({ type: 'NodePort' }))).toBe(false)
  })

  test('that keeps its traffic on the node has nodes asked whether they have a pod of it', () => {
    expect(balancerSpec(service(), []).healthCheck).toEqual({ port: 10256, path: '/healthz' })
    const local = service({ externalTrafficPolicy: 'Local', healthCheckNodePort: 31234 })
    expect(balancerSpec(local, []).healthCheck).toEqual({ port: 31234, path: '/healthz' })
  })
})

describe('load balancers lead to a node', () => {
  const label = 'node.kubernetes.io/exclude-from-external-load-balancers'

  test('also when it is not ready: they find that out by themselves', () => {
    expect(
      isBehindBalancers(node({}, { taints: [{ key: 'node.kubernetes.io/not-ready', effect: 'NoExecute' }] })),
    ).toBe(true)
  })

  test('unless a label says not to, whatever its value but false', () => {
    expect(isBehindBalancers(node({ labels: { [label]: '' } }))).toBe(false)
    expect(isBehindBalancers(node({ labels: { [label]: 'true' } }))).toBe(false)
    expect(isBehindBalancers(node({ labels: { [label]: 'false' } }))).toBe(true)
  })

  test('unless it is about to be deleted', () => {
    const taints = [{ key: 'ToBeDeletedByClusterAutoscaler', effect: 'NoSchedule' }] as const
    expect(isBehindBalancers(node({}, { taints }))).toBe(false)
    expect(isBehindBalancers(node({ deletionTimestamp: '2026-01-01T00:00:00Z' }))).toBe(false)
  })
})
