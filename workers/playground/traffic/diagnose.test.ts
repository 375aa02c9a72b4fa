import { expect, it } from 'vitest'
import type { Hop } from '../../simulation/net/packet.ts'
import { diagnose } from './diagnose.ts'
import type { KnownPod, Sighting } from './request-tracker.ts'

const web: KnownPod = { uid: '1', name: 'web', node: 'worker-2', nodeAddress: '192.168.1.102', isTerminating: false }
const stopping: KnownPod = { ...web, isTerminating: true }
const proxy: KnownPod = { ...web, uid: '2', name: 'proxy' }
const hop = (type: Hop['type'], values: Hop['values'] = {}): Hop => ({ type, machine: 'worker-1', values })

it.each<[string, KnownPod[], number | Sighting['stop'], string]>([
  ['a pod that never responds', [web], 0, 'timeout at pod'],
  ['a 503 from a pod', [web], 503, 'overloaded at pod'],
  ['a 503 from a proxy', [proxy], 503, 'no-endpoints at service'],
  ['a 404 from a proxy', [proxy], 404, 'no-route at entry'],
  ['a 404 from behind a proxy', [proxy, web], 404, 'http-error at pod'],
  ['a closed port', [web], hop('no-listener'), 'not-listening at pod'],
  ['a closed port of a proxy', [proxy], hop('no-listener'), 'not-listening at entry'],
  ['a pod that is stopping', [stopping], hop('no-listener'), 'pod-terminating at pod'],
  ['a NetworkPolicy', [web], hop('policy-deny'), 'policy at network'],
  ['a node that is off', [web], hop('no-host'), 'node-unreachable at network'],
  ["kube-proxy's REJECT rule", [], hop('rule-reject', { chain: 'KUBE-SERVICES' }), 'no-endpoints at service'],
  ["a firewall's REJECT rule", [], hop('rule-reject', { chain: 'INPUT' }), 'dropped at service'],
])('diagnoses %s', (_, pods, outcome, expected) => {
  const [status, stop] = typeof outcome === 'number' ? [outcome, undefined] : [0, outcome]
  const sighting = { pods, stop, machine: 'worker-1', address: '', requests: [], isClosed: false }
  const { cause, stage } = diagnose({ status, error: '' }, sighting, pods[0] === proxy)
  expect(`${cause} at ${stage}`).toBe(expected)
})

it.each([
  ['192.168.1.102', { cause: 'node-unreachable', machine: 'worker-2' }],
  ['192.168.1.120', { cause: 'dropped', machine: 'worker-1' }],
])('diagnoses a silent gateway at %s', (gateway, expected) => {
  const sighting = {
    pods: [web],
    stop: hop('no-host'),
    gateway,
    machine: 'worker-1',
    address: '',
    requests: [],
    isClosed: false,
  }
  expect(diagnose({ status: 0, error: '' }, sighting, false)).toMatchObject(expected)
})
