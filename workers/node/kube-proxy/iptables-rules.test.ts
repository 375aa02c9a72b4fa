import { describe, expect, it } from 'vitest'
import type { Service } from '../../apis/core/types.ts'
import { serviceRules } from '../../apis/discovery/service-rules.ts'
import type { EndpointSlice } from '../../apis/discovery/types.ts'
import { iptablesRules } from './iptables-rules.ts'

function saved(spec: Partial<Service['spec']>, ...addresses: readonly string[]): readonly string[] {
  const service: Service = {
    metadata: { name: 'svc1', namespace: 'ns1' },
    spec: { clusterIP: '172.30.1.1', ports: [{ port: 80 }], ...spec },
  }
  const slice: EndpointSlice = {
    metadata: { name: 'svc1-a', namespace: 'ns1' },
    addressType: 'IPv4',
    ports: [{ name: '', port: 80, protocol: 'TCP' }],
    endpoints: addresses.map((address) => ({ addresses: [address], nodeName: `at-${address}` })),
  }
  return serviceRules(service, [slice], { name: 'at-10.0.1.2', zone: '' }).flatMap((rule) =>
    Object.values(iptablesRules(rule)).flat(),
  )
}

describe('iptables-save on a node', () => {
  // Names of chains as in the tests of kube-proxy itself.
  it('shows even load balancing: each endpoint takes its share of the remaining packets', () => {
    expect(saved({}, '10.0.1.1', '10.0.1.2', '10.0.1.3')).toEqual([
      '-A KUBE-SERVICES -d 172.30.1.1/32 -p tcp -m comment --comment "ns1/svc1 cluster IP" -m tcp --dport 80 -j KUBE-SVC-AQI2S6QIMU7PVVRP',
      '-A KUBE-SVC-AQI2S6QIMU7PVVRP -m comment --comment "ns1/svc1 -> 10.0.1.1:80" -m statistic --mode random --probability 0.33333333349 -j KUBE-SEP-3JOIVZTXZZRGORX4',
      '-A KUBE-SVC-AQI2S6QIMU7PVVRP -m comment --comment "ns1/svc1 -> 10.0.1.2:80" -m statistic --mode random --probability 0.50000000000 -j KUBE-SEP-IO5XOSKPAXIFQXAJ',
      '-A KUBE-SVC-AQI2S6QIMU7PVVRP -m comment --comment "ns1/svc1 -> 10.0.1.3:80" -j KUBE-SEP-XGJFVO3L2O5SRFNT',
      '-A KUBE-SEP-3JOIVZTXZZRGORX4 -s 10.0.1.1/32 -m comment --comment "ns1/svc1" -j KUBE-MARK-MASQ',
      '-A KUBE-SEP-3JOIVZTXZZRGORX4 -p tcp -m comment --comment "ns1/svc1" -m tcp -j DNAT --to-destination 10.0.1.1:80',
      '-A KUBE-SEP-IO5XOSKPAXIFQXAJ -s 10.0.1.2/32 -m comment --comment "ns1/svc1" -j KUBE-MARK-MASQ',
      '-A KUBE-SEP-IO5XOSKPAXIFQXAJ -p tcp -m comment --comment "ns1/svc1" -m tcp -j DNAT --to-destination 10.0.1.2:80',
      '-A KUBE-SEP-XGJFVO3L2O5SRFNT -s 10.0.1.3/32 -m comment --comment "ns1/svc1" -j KUBE-MARK-MASQ',
      '-A KUBE-SEP-XGJFVO3L2O5SRFNT -p tcp -m comment --comment "ns1/svc1" -m tcp -j DNAT --to-destination 10.0.1.3:80',
    ])
  })

  it('shows session affinity', () => {
    const chain = 'KUBE-SEP-3JOIVZTXZZRGORX4'
    const list = `--name ${chain} --mask 255.255.255.255 --rsource`
    const choice = '-A KUBE-SVC-AQI2S6QIMU7PVVRP -m comment --comment "ns1/svc1 -> 10.0.1.1:80"'
    expect(saved({ sessionAffinityConfig: { clientIP: { timeoutSeconds: 60 } } }, '10.0.1.1').slice(1)).toEqual([
      `${choice} -m recent --rcheck --seconds 60 --reap ${list} -j ${chain}`,
      `${choice} -j ${chain}`,
      `-A ${chain} -s 10.0.1.1/32 -m comment --comment "ns1/svc1" -j KUBE-MARK-MASQ`,
      `-A ${chain} -p tcp -m comment --comment "ns1/svc1" -m recent --set ${list} -m tcp -j DNAT --to-destination 10.0.1.1:80`,
    ])
  })

  it('shows the reject rule of a Service without endpoints', () => {
    expect(saved({})).toEqual([
      '-A KUBE-SERVICES -d 172.30.1.1/32 -p tcp -m comment --comment "ns1/svc1 has no endpoints" -m tcp --dport 80 -j REJECT --reject-with icmp-port-unreachable',
    ])
  })

  it("routes a node port with the Local policy only to this node's endpoints", () => {
    const ports = [{ port: 80, nodePort: 30080 }]
    const lines = saved({ type: 'NodePort', ports, externalTrafficPolicy: 'Local' }, '10.0.1.1', '10.0.1.2')
    expect(lines).toContain(
      '-A KUBE-NODEPORTS -p tcp -m comment --comment "ns1/svc1" -m tcp --dport 30080 -j KUBE-EXT-AQI2S6QIMU7PVVRP',
    )
    expect(lines.filter((line) => line.startsWith('-A KUBE-SVL'))).toEqual([
      '-A KUBE-SVL-AQI2S6QIMU7PVVRP -m comment --comment "ns1/svc1 -> 10.0.1.2:80" -j KUBE-SEP-IO5XOSKPAXIFQXAJ',
    ])
  })
})
