// One cold run of this simulator. It is also bundled against older checkouts, so it uses only what 0.1.0 has.
import { clients } from '#workers/cluster/clients.ts'
import { Cluster } from '#workers/cluster/cluster.ts'
import { topologyOf } from '#workers/cluster/topology.ts'
import { settle } from '../../settle.ts'
import { deployment, isReady, reportRun } from './run.ts'

const limitMs = 3_600_000

reportRun(async (workers) => {
  const cluster = new Cluster({ clients, seed: 1, topology: topologyOf(workers), settle })
  const { simulation } = cluster
  cluster.powerOn()
  await simulation.run(limitMs, () => cluster.booted)
  return async (pods) => {
    const ready = new Set<string>()
    simulation.trace.subscribe((record) => {
      if (record.type === 'write' && record.ref.kind === 'Pod' && isReady(record.object)) ready.add(record.ref.uid)
    })
    const laptop = simulation.machine('laptop')
    const kubectl = laptop?.executable('kubectl')
    if (!laptop || !kubectl) throw new Error('the topology has no laptop')
    laptop.disk.install('/home/user/bench.json', JSON.stringify(deployment(pods, 'nginx:1.27')))
    laptop.start('kubectl', kubectl, { args: ['apply', '-f', '/home/user/bench.json'] })
    await simulation.run(simulation.agenda.nowMs + limitMs, () => ready.size >= pods)
    if (ready.size < pods) throw new Error(`only ${ready.size} of ${pods} pods are Ready`)
  }
})
