import { expect, it } from 'vitest'
import { withFakeApi } from '../../client-go/testing/with-fake-api.ts'
import { kubeProxy } from './main.ts'

const kubeconfig = JSON.stringify({
  clusters: [{ name: 'c', cluster: { server: 'https://192.168.1.10:6443' } }],
  contexts: [{ name: 'x', context: { cluster: 'c', user: 'u' } }],
  users: [{ name: 'u', user: {} }],
  'current-context': 'x',
})

async function start(config: string) {
  const { simulation, machine, startServer } = withFakeApi()
  machine.disk.write('/config.conf', config)
  machine.disk.write('/var/lib/kube-proxy/kubeconfig.conf', kubeconfig)
  startServer()
  let log = ''
  const stderr = (text: string) => {
    log += text
  }
  const proxy = machine.start('kube-proxy', kubeProxy, { args: ['--config=/config.conf'], stderr })
  await simulation.run(1000)
  return { log, isRunning: proxy.alive, machine }
}

it.each([
  ['nodePortAddresses: [primary]', 'Field nodePortAddresses'],
  ['iptables: {localhostNodePorts: false}', 'Field iptables.localhostNodePorts'],
  ['detectLocalMode: NodeCIDR', 'Field detectLocalMode'],
  ['featureGates: {NFTablesProxyMode: false}', 'Feature gate NFTablesProxyMode=false'],
  ['{mode: ipvs, ipvs: {scheduler: sed}}', 'The IPVS scheduler sed'],
])('runs with %s, and reports it', async (config, feature) => {
  expect(await start(config)).toMatchObject({
    isRunning: true,
    log: expect.stringContaining(`${feature} has no effect`),
  })
})

it.each([
  ['nodePortAddresses: [eth0]', 'must be a valid CIDR'],
  ['detectLocalMode: Node', 'Unsupported value'],
  ['featureGates: {NoSuchGate: true}', 'unrecognized feature gate: NoSuchGate'],
  ['iptables: {masqueradeAll: "yes"}', 'KubeProxyConfiguration.iptables.masqueradeAll of type bool'],
  ['ipvs: rr', 'KubeProxyConfiguration.ipvs of type struct'],
  ['metricsBindAddress: everywhere', 'must be IP:port'],
])('rejects %s', async (config, message) => {
  expect(await start(config)).toMatchObject({ isRunning: false, log: expect.stringContaining(message) })
})

it('accepts the zero values that kubeadm writes, and warns of fields without effect', async () => {
  const { log, isRunning } = await start(`bindAddress: 0.0.0.0
conntrack: {maxPerCore: null, udpTimeout: 0s}
detectLocalMode: ""
iptables: {localhostNodePorts: null, masqueradeBit: null, syncPeriod: 0s}
ipvs: {strictARP: true, schedular: rr}
nftables: null
nodePortAddresses: null`)
  expect(isRunning).toBe(true)
  expect(log.match(/Field \S+ has no effect|unknown field \S+/g)).toEqual([
    'Field ipvs.strictARP has no effect',
    'unknown field "ipvs.schedular"',
  ])
})

it('listens on the configured ports', async () => {
  const { machine } = await start('healthzBindAddress: 0.0.0.0:7000\nmetricsBindAddress: 0.0.0.0:7001')
  const isOpen = (port: number) => machine.sockets.find(`${machine.stack.address}:${port}`, 'http') !== undefined
  expect([7000, 7001, 10256, 10249].map(isOpen)).toEqual([true, true, false, false])
})
