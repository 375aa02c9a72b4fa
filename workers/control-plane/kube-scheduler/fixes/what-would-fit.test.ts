import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#workers/apimachinery/object.ts'
import type { Node, Pod, PodSpec } from '#workers/apis/core/types.ts'
import { whatWouldFit } from './what-would-fit.ts'

function node(name: string, spec: Node['spec'] = {}, labels: Readonly<Record<string, string>> = {}): Node {
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: { 'kubernetes.io/hostname': name, ...labels } },
    spec,
    status: { allocatable: { cpu: '4', memory: '8Gi', pods: '110' } },
  }
}

function pod(name: string, spec: Partial<PodSpec> = {}, requests: Readonly<Record<string, string>> = {}): Pod {
  const containers = [{ name: 'web', image: 'nginx', resources: { requests } }]
  const metadata = { name, namespace: 'default', uid: `uid-${name}`, labels: { app: name } }
  return { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers, ...spec }, status: { phase: 'Pending' } }
}

const ownedBy = (kind: string, name: string, one: Pod): Pod => ({
  ...one,
  metadata: {
    ...one.metadata,
    ownerReferences: [{ apiVersion: 'apps/v1', kind, name, uid: name, controller: true, blockOwnerDeletion: true }],
  },
})

const [driver, device] = ['gpu.example.com', 'gpu-0']
const pool = { name: 'n1', generation: 1, resourceSliceCount: 1 }
const oneDevice = [
  {
    kind: 'ResourceSlice',
    metadata: { name: 's' },
    spec: { driver, nodeName: 'n1', pool, devices: [{ name: device }] },
  },
  { kind: 'DeviceClass', metadata: { name: 'gpu' }, spec: {} },
]
const claimOf = (name: string, status = {}) => ({
  kind: 'ResourceClaim',
  metadata: { namespace: 'default', name, uid: name },
  spec: { devices: { requests: [{ name: 'gpu', exactly: { deviceClassName: 'gpu', count: 1 } }] } },
  status,
})
const allocation = { devices: { results: [{ request: 'gpu', driver, pool: pool.name, device }] } }
const wantsDevice = pod('render', { resourceClaims: [{ name: 'gpu', resourceClaimName: 'mine' }] })

const fixes = (one: Pod, ...others: readonly object[]) => whatWouldFit(one, others as KubeObject[])
const suggestionsFor = (one: Pod, ...others: readonly object[]) =>
  fixes(one, ...others).map(({ change, nodes }) => ({ change, nodes }))

describe('the fix for an unschedulable Pod', () => {
  it('is a smaller request that fits the node with the most free capacity', () => {
    const full = pod('full', { nodeName: 'n1' }, { cpu: '3500m' })
    const half = pod('half', { nodeName: 'n2' }, { cpu: '2' })
    const found = fixes(ownedBy('StatefulSet', 'db', pod('db-0', {}, { cpu: '3' })), node('n1'), node('n2'), full, half)
    expect(found[0]).toEqual({
      change: { type: 'smaller-request', resource: 'cpu', from: '3', to: '2' },
      nodes: ['n2'],
      commands: ['kubectl set resources statefulset/db -n default --requests=cpu=2'],
    })
    expect(found[1]?.change).toEqual({ type: 'bigger-node', node: 'n1', resource: 'cpu', needed: '4', has: '4' })
    expect(found).toHaveLength(2)
  })

  it('is none once the pod fits as it is', () => {
    expect(fixes(pod('web', { nodeSelector: { 'kubernetes.io/hostname': 'n1' } }), node('n1'))).toEqual([])
  })

  it('is a larger node if no node could ever fit it', () => {
    expect(suggestionsFor(pod('huge', {}, { memory: '10Gi' }), node('n1'))).toEqual([
      { change: { type: 'smaller-request', resource: 'memory', from: '10Gi', to: '8Gi' }, nodes: ['n1'] },
      { change: { type: 'bigger-node', node: 'n1', resource: 'memory', needed: '10Gi', has: '8Gi' }, nodes: ['n1'] },
    ])
  })

  it('is not a smaller request if another constraint also fails', () => {
    const tainted = node('n1', { taints: [{ key: 'gpu', value: 'yes', effect: 'NoSchedule' }] })
    expect(suggestionsFor(pod('huge', {}, { cpu: '8' }), tainted)).toEqual([])
  })

  it('never targets a node whose devices are in use', () => {
    const tainted = node('n1', { taints: [{ key: 'gpu', value: 'yes', effect: 'NoSchedule' }] })
    const others = [tainted, ...oneDevice, claimOf('mine')]
    expect(suggestionsFor(wantsDevice, ...others)).toEqual([
      { change: { type: 'toleration', key: 'gpu', value: 'yes', effect: 'NoSchedule' }, nodes: ['n1'] },
    ])
    expect(suggestionsFor(wantsDevice, ...others, claimOf('theirs', { allocation }))).toEqual([])
  })

  it('is to delete the pod that holds the device, unless its controller would recreate it', () => {
    const reservedFor = [{ resource: 'pods', name: 'has', uid: 'uid-has' }]
    const others = [node('n1'), ...oneDevice, claimOf('mine'), claimOf('theirs', { allocation, reservedFor })]
    const has = pod('has', { nodeName: 'n1' })
    expect(fixes(wantsDevice, ...others, has)).toEqual([
      {
        change: { type: 'delete-pod', namespace: 'default', pod: 'has' },
        nodes: ['n1'],
        commands: ['kubectl delete pod has -n default'],
      },
    ])
    expect(fixes(wantsDevice, ...others, ownedBy('ReplicaSet', 'r', has))).toEqual([])
  })

  it('is a toleration, except for node condition taints', () => {
    const gpu = node('n1', { taints: [{ key: 'gpu', value: 'yes', effect: 'NoSchedule' }] })
    const ill = node('n2', { taints: [{ key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' }] })
    const waiting = pod('web', {}, { cpu: '1' })
    const found = fixes(waiting, gpu, ill)
    expect(found.map(({ change }) => change)).toEqual([
      { type: 'toleration', key: 'gpu', value: 'yes', effect: 'NoSchedule' },
    ])
    expect(found[0]?.commands).toEqual([
      `kubectl patch pod/web -n default --type=merge -p '{"spec":{"tolerations":[{"key":"gpu","operator":"Equal","value":"yes","effect":"NoSchedule"}]}}'`,
    ])
  })

  it('is to uncordon a node, which also removes its taint', () => {
    const taints = [{ key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' as const }]
    const cordoned = node('n1', { unschedulable: true, taints })
    expect(fixes(pod('web'), cordoned)[0]).toEqual({
      change: { type: 'uncordon', node: 'n1' },
      nodes: ['n1'],
      commands: ['kubectl uncordon n1'],
    })
  })

  it('is to label a node, or to drop the label requirement', () => {
    const replicaSet = { ...ownedBy('Deployment', 'web', pod('web-1')), kind: 'ReplicaSet', apiVersion: 'apps/v1' }
    const waiting = ownedBy('ReplicaSet', 'web-1', pod('web-1-x', { nodeSelector: { 'example.com/disk': 'ssd' } }))
    expect(fixes(waiting, node('n1', {}, { 'example.com/disk': 'hdd' }), node('n2'), replicaSet)).toEqual([
      {
        change: { type: 'node-label', node: 'n1', key: 'example.com/disk', value: 'ssd' },
        nodes: ['n1'],
        commands: ['kubectl label node n1 example.com/disk=ssd --overwrite'],
      },
      {
        change: { type: 'without', field: 'nodeSelector.example.com/disk' },
        nodes: ['n1', 'n2'],
        commands: [
          `kubectl patch deployment/web -n default --type=json -p '[{"op":"remove","path":"/spec/template/spec/nodeSelector/example.com~1disk"}]'`,
        ],
      },
    ])
  })

  it('is to recreate the Pod if it has no owner', () => {
    const affinity = {
      podAntiAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: [
          { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'other' } } },
        ],
      },
    }
    const found = fixes(pod('web', { affinity }), node('n1'), pod('other', { nodeName: 'n1' }))
    expect(found).toEqual([
      {
        change: { type: 'without', field: 'affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution' },
        nodes: ['n1'],
        commands: [
          `kubectl get pod web -n default -o json | jq 'del(.spec["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"])' | kubectl replace --force -f -`,
        ],
      },
    ])
  })

  it('is to remove the scheduling gate of a Pod that would fit', () => {
    expect(fixes(pod('web', { schedulingGates: [{ name: 'example.com/wait' }] }), node('n1'))).toEqual([
      {
        change: { type: 'without', field: 'schedulingGates[0]' },
        nodes: ['n1'],
        commands: [
          `kubectl patch pod web -n default --type=json -p '[{"op":"remove","path":"/spec/schedulingGates/0"}]'`,
        ],
      },
    ])
  })

  it('does not exist if no single change helps on any of a thousand nodes', () => {
    const nodes = Array.from({ length: 1000 }, (_, i) => node(`n${i}`, { unschedulable: i % 50 === 0 }))
    const full = nodes.map(({ metadata }) => pod(`on-${metadata.name}`, { nodeName: metadata.name }, { cpu: '3' }))
    const found = suggestionsFor(pod('web', { nodeSelector: { a: 'b' } }, { cpu: '2' }), ...nodes, ...full)
    expect(found).toEqual([])
  })
})
