// What a connection from a pod to a Service costs as the number of Services grows, in each of kube-proxy's modes.
import { withFakeApi } from '../../workers/client-go/testing/with-fake-api.ts'
import { kubeProxy } from '../../workers/node/kube-proxy/main.ts'
import { attachToBridge } from '../../workers/os/net/bridge.ts'
import type { Tcp } from '../../workers/protocols/http.ts'
import { cpuMsOf, type Measure } from './measure.ts'

const connections = 10_000
const rounds = 5
const [client, server] = ['10.244.0.2', '10.244.0.3']
const kubeconfig = JSON.stringify({
  clusters: [{ name: 'c', cluster: { server: 'https://192.168.1.10:6443' } }],
  contexts: [{ name: 'x', context: { cluster: 'c', user: 'u' } }],
  users: [{ name: 'u', user: {} }],
  'current-context': 'x',
})

export async function* measureConnections(only: string | undefined): AsyncGenerator<Measure> {
  for (const mode of ['iptables', 'ipvs', 'nftables']) {
    const name = `connection: 1,000 Services against 10, ${mode}`
    if (only !== undefined && !name.includes(only)) continue
    const [few, many] = [await prepare(mode, 10), await prepare(mode, 1000)]
    const ratios: number[] = []
    for (let count = 0; count < rounds; count++) ratios.push((await cpuMsOf(many)) / (await cpuMsOf(few)))
    yield { name, value: ratios.toSorted((a, b) => a - b)[Math.floor(rounds / 2)] ?? 0, unit: '×', goal: 2 }
  }
}

/** Returns a round that connects to all Services in turn. One has already run, so that all rules are written. */
async function prepare(mode: string, serviceCount: number): Promise<() => Promise<void>> {
  const { simulation, machine, api, startServer } = withFakeApi()
  const ips = Array.from({ length: serviceCount }, (_, i) => `10.96.${1 + (i >> 8)}.${i & 255}`)
  for (const [i, clusterIP] of ips.entries()) {
    const metadata = { name: `s${i}`, namespace: 'default', labels: { 'kubernetes.io/service-name': `s${i}` } }
    const slice = { metadata, addressType: 'IPv4', ports: [{ port: 80 }], endpoints: [{ addresses: [server] }] }
    api.put(`/api/v1/services/s${i}`, { metadata, spec: { clusterIP, ports: [{ port: 80 }] } })
    api.put(`/apis/discovery.k8s.io/v1/endpointslices/s${i}`, slice)
  }
  startServer()
  machine.disk.write('/kubeconfig', kubeconfig)
  Object.assign(machine.kernel, { modules: ['br_netfilter'], sysctl: { 'net.ipv4.ip_forward': '1' } })
  for (const ip of [client, server]) attachToBridge(machine.stack, 'cni0', '10.244.0.0/24', ip)
  machine.start('kube-proxy', kubeProxy, {
    args: [`--proxy-mode=${mode}`, '--kubeconfig=/kubeconfig', '--cluster-cidr=10.244.0.0/16'],
  })
  machine.start(
    'server',
    (host) => {
      host.network.listen<Tcp>('tcp', 80, (exchange) => exchange.respond(exchange.request))
      return host.signal().wait()
    },
    { address: server },
  )
  await simulation.run(5000)
  const targets = ips.map((ip) => `${ip}:80`)
  const round = async (): Promise<void> => {
    let answered = 0
    const process = machine.start(
      'client',
      (host) => {
        const next = (): void => {
          const target = targets[answered % serviceCount] ?? ''
          host.network.ask<Tcp>(
            'tcp',
            target,
            { line: '' },
            () => (++answered < connections ? next() : host.exit(0)),
            () => host.exit(1),
          )
        }
        next()
        return host.signal().wait()
      },
      { address: client },
    )
    await simulation.run(simulation.agenda.nowMs + 60_000, () => !process.alive)
    if (answered < connections) throw new Error(`only ${answered} connections succeeded in ${mode} mode`)
  }
  await round()
  return round
}
