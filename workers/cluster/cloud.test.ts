import { expect, test } from 'vitest'
import { RequestLog } from '../playground/effects/request-log.ts'
import { SeriesLog } from '../playground/series/series-log.ts'
import { TrafficGenerator } from '../playground/traffic/traffic-generator.ts'
import type { Cluster } from './cluster.ts'
import { watchedCluster } from './testing/watched-cluster.ts'

async function balancedCluster(policy = 'Cluster') {
  const all = await watchedCluster('cloud')
  await all.kubectl('create deployment web --image=nginx --replicas=2')
  await all.kubectl('create service loadbalancer web --tcp=80')
  await all.kubectl(`patch service web -p {"spec":{"externalTrafficPolicy":"${policy}"}}`)
  await all.pass(10_000)
  return all
}

function startTraffic(cluster: Cluster): void {
  const generator = new TrafficGenerator(cluster, new RequestLog(cluster.simulation), new SeriesLog(cluster.simulation))
  generator.set({ type: 'traffic', target: 'service/default/web', perSecond: 4 })
}

/** The next 20 requests all succeed. */
async function expectSuccesses({ pass, state }: Pick<Awaited<ReturnType<typeof balancedCluster>>, 'pass' | 'state'>) {
  const { answered, failed } = state('visitors/visitors') ?? {}
  await pass(6000)
  expect(state('visitors/visitors')).toMatchObject({
    answered: expect.toSatisfy((count) => count >= Number(answered) + 20),
    failed,
  })
}

test('external clients reach a Service through its load balancer, which skips a failed node', async () => {
  const { cluster, pass, state } = await balancedCluster()
  startTraffic(cluster)
  await pass(10_000)
  expect(state('visitors/visitors')).toMatchObject({ answered: expect.toSatisfy((count) => count >= 20), failed: 0 })
  cluster.simulation.machine('worker-2')?.powerOff()
  await pass(8_000)
  expect(Number(state('visitors/visitors')?.['failed'])).toBeGreaterThan(0)
  await pass(60_000)
  await expectSuccesses({ pass, state })
  expect(state('cloud/cloud')).toMatchObject({ loadBalancers: [{ healthy: ['worker-1', 'worker-3'] }] })
})

test('a Service with a Local traffic policy is balanced over the nodes that run its pods', async () => {
  const { kubectl, state } = await balancedCluster('Local')
  const names = (await kubectl('get pods -l app=web -o jsonpath={.items[*].spec.nodeName}')).split(' ').sort()
  expect(names).toHaveLength(2)
  expect(state('cloud/cloud')).toMatchObject({ loadBalancers: [{ healthy: names }] })
})

test('load balancers recover after a provider outage', async () => {
  const { cluster, pass, state } = await balancedCluster()
  const provider = cluster.simulation.machine('cloud')
  provider?.powerOff()
  await pass(1_000)
  provider?.powerOn()
  startTraffic(cluster)
  await pass(10_000)
  await expectSuccesses({ pass, state })
})

test('a Service that changes type loses its load balancer', async () => {
  const { kubectl, state } = await balancedCluster()
  expect(await kubectl('get service web -o jsonpath={.status}')).toContain('198.51.100.10')
  await kubectl('patch service web -p {"spec":{"type":"ClusterIP"}}')
  expect(await kubectl('get service web -o jsonpath={.status}{.metadata.finalizers}')).toBe('{"loadBalancer":{}}')
  expect(state('cloud/cloud')).toMatchObject({ loadBalancers: [] })
})

const shutdown = 'node.cloudprovider.kubernetes.io/shutdown'

test('a node whose machine is shut down accepts no pods until it is back', async () => {
  const { cluster, pass, kubectl } = await watchedCluster('cloud')
  const machine = cluster.simulation.machine('worker-2')
  machine?.powerOff()
  await pass(70_000)
  expect(await kubectl('get node worker-2 -o jsonpath={.spec.taints[*].key}')).toContain(shutdown)
  machine?.powerOn()
  await pass(30_000)
  expect(await kubectl('get node worker-2 -o jsonpath={.spec.taints}')).toBe('')
})

test('a partitioned node is neither tainted as shut down nor deleted', async () => {
  const { cluster, pass, kubectl } = await watchedCluster('cloud')
  cluster.simulation.isolate('worker-2', 'both', { cut: true, extraMs: 0, loss: 0 })
  await pass(90_000)
  const taints = await kubectl('get node worker-2 -o jsonpath={.spec.taints[*].key}')
  expect(taints).toContain('node.kubernetes.io/unreachable')
  expect(taints).not.toContain(shutdown)
})

test('a node without a provider instance is deleted, with an event', async () => {
  const { cluster, pass, kubectl } = await watchedCluster('cloud')
  const ghost = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'ghost' } }
  cluster.simulation.machine('laptop')?.disk.install('/ghost.json', JSON.stringify(ghost))
  expect(await kubectl('create -f /ghost.json')).toBe('node/ghost created\n')
  await pass(10_000)
  expect(await kubectl('get node ghost')).toContain('not found')
  expect(await kubectl('get events')).toContain('Deleting node ghost because it does not exist in the cloud provider')
})

test('a cloud run is deterministic, even if all lazy modules are already loaded', async () => {
  const [first, second] = [await balancedCluster(), await balancedCluster()]
  expect(second.cluster.simulation.trace.hash).toBe(first.cluster.simulation.trace.hash)
})
