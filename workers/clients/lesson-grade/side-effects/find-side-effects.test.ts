import { expect, it } from 'vitest'
import type { ApiObject } from '../snapshot.ts'
import { findSideEffects } from './find-side-effects.ts'

function object(key: string, fields: object = {}): ApiObject {
  const [kind = '', namespace = '', name] = key.split('/')
  return { kind, metadata: name ? { namespace, name } : { name: namespace }, ...fields }
}

const web = (pod: object = {}, spec: object = {}, readyReplicas = 1) =>
  object('Deployment/a/web', {
    spec: { template: { spec: { containers: [], ...pod } }, ...spec },
    status: { readyReplicas },
  })
const binding = (name: string, subject: object) =>
  object(`RoleBinding/a/${name}`, { roleRef: { kind: 'Role', name: 'read' }, subjects: [subject] })
const policy = (spec: object) => object('NetworkPolicy/a/p', { spec: { policyTypes: ['Egress'], ...spec } })
const node = (spec: object) => object('Node/n', { spec })
const user = { kind: 'User', name: 'u' }
const account = { kind: 'ServiceAccount', name: 'new' }
const mounting = (name: string) => web({ volumes: [{ configMap: { items: [{ key: 'k' }], name } }] })
const hostPid = { spec: { hostPID: true, containers: [] } }
const common = [
  object('Namespace/a'),
  object('Role/a/read', { rules: [{ apiGroups: [''], resources: ['pods'], verbs: ['get'] }] }),
  object('Pod/a/db', { spec: { containers: [] }, status: { phase: 'Running', podIP: '10.244.0.2' } }),
]

function find(before: ApiObject[], after: ApiObject[], ...allowed: string[]): string {
  return findSideEffects([...common, ...before], [...common, ...after], allowed)
    .map(({ type, target }) => `${type} ${target}`)
    .join()
}

it.each<[string, ApiObject[], ApiObject[]]>([
  ['grant User/u', [], [binding('b', user)]],
  ['revoke User/u', [binding('b', user)], []],
  ['grant ServiceAccount/a/new', [], [binding('b', account), web({ serviceAccountName: 'new' })]],
  ['egress Pod/a/db', [], [policy({})]],
  ['egress Pod/a/db', [policy({})], [policy({ egress: [{ ports: [{ port: 7 }] }] })]],
  ['delete ConfigMap/a/c', [mounting('c'), object('ConfigMap/a/c')], [mounting('c')]],
  ['stop Deployment/a/web', [web()], [web({}, { replicas: 0 })]],
  ['stop Deployment/a/web', [web()], [web({}, { paused: true })]],
  ['outage Deployment/a/web', [web()], [web({}, {}, 0)]],
  ['stop Node/n', [node({})], [node({ unschedulable: true })]],
  ['taint Node/n', [node({})], [node({ taints: [{ key: 'k', effect: 'NoSchedule' }] })]],
  ['weaken Pod/a/x', [], [object('Pod/a/x', hostPid)]],
])('reports %s unless the task allows it', (effect, before, after) => {
  expect(find(before, after, '* */other')).toBe(effect)
  expect(find(before, after, effect)).toBe('')
})

it.each<[string, ApiObject[], ApiObject[]]>([
  ['a renamed binding', [binding('b', user)], [binding('c', user)]],
  ['a new account that nothing uses', [], [binding('b', account)]],
  ['a policy that blocks nothing', [], [policy({ egress: [{}] })]],
  ['replaced configuration', [mounting('c'), object('ConfigMap/a/c')], [mounting('d')]],
  ['deleting a finished pod', [object('Pod/a/x', { status: { phase: 'Failed' } })], []],
  ['an outage from before the task', [web({}, {}, 0)], [web({}, {}, 0)]],
  ['a node debugger', [], [object('Pod/a/node-debugger-n-x', hostPid)]],
  ['an add-on', [], [object('DaemonSet/cni/agent', { spec: { template: hostPid } })]],
])('ignores %s', (_, before, after) => {
  expect(find(before, after)).toBe('')
})
