// Evaluates the original and the current NetworkPolicies on the same pods, so only a change in what they allow has an effect.

import { jsonEqual } from '#workers/apimachinery/json-equal.ts'
import { workloadOf } from '#workers/apis/core/pod/workload-of.ts'
import type { Pod } from '#workers/apis/core/types.ts'
import { policyDecisions } from '#workers/apis/networking/network-policy/evaluate.ts'
import type { NetworkPolicy } from '#workers/apis/networking/types.ts'
import { portsToTry } from '../connections.ts'
import { type Effect, type Objects, ofKind } from './effect.ts'

const publicAddress = '93.184.215.14'
const directions = [
  { direction: 'Ingress', type: 'ingress', en: 'incoming', ko: '들어오는' },
  { direction: 'Egress', type: 'egress', en: 'outgoing', ko: '나가는' },
] as const

export function trafficEffects(before: Objects, after: Objects): Effect[] {
  const [first = [], now = []] = [before, after].map((objects) => ofKind<NetworkPolicy>(objects, /^NetworkPolicy$/))
  if (jsonEqual(first, now)) return []
  const pods = new Map<string, Pod>()
  for (const pod of ofKind<Pod>(after, /^Pod$/))
    if (pod.status?.phase === 'Running' && pod.status.podIP && !pod.spec.hostNetwork) pods.set(pod.status.podIP, pod)
  const ports = portsToTry([...first, ...now], [...pods.values()], [])
  const clusters = [first, now].map((policies) => ({
    podAt: (address: string) => pods.get(address),
    policiesIn: (namespace: string) => policies.filter(({ metadata }) => metadata.namespace === namespace),
    namespaceLabels: (name: string) => after.get(`Namespace/${name}`)?.metadata.labels,
  }))
  return [...pods].flatMap(([address, pod]) =>
    directions.flatMap(({ direction, type, en, ko }): Effect | [] => {
      const { kind, name } = workloadOf(pod)
      const target = `${kind}/${pod.metadata.namespace}/${name}`
      if (!before.has(target)) return []
      for (const peer of [...pods.keys(), publicAddress])
        for (const port of ports) {
          const [source, destination] = direction === 'Egress' ? [address, peer] : [peer, address]
          const [wasAllowed, isAllowed] = clusters.map((cluster) =>
            policyDecisions({ source, destination, ...port }, cluster).every(
              (decision) => decision.direction !== direction || decision.isAllowed,
            ),
          )
          if (wasAllowed === isAllowed) continue
          return {
            type,
            target,
            en: `has ${en} connections that the NetworkPolicies ${isAllowed ? 'no longer' : 'now'} block`,
            ko: `네트워크 폴리시가 ${ko} 연결을 새로 ${isAllowed ? '허용' : '차단'}합니다`,
          }
        }
      return []
    }),
  )
}
