// What the problems query costs in a cluster of 1,000 pods, as a share of the CPU time that starting them took.
import { createCluster } from '../node-sdk.ts'
import { cpuMsOf, type Measure } from './measure.ts'

const workloads = 50
const replicas = 20
const rounds = 5

export async function* measureProblems(only: string | undefined): AsyncGenerator<Measure> {
  if (only !== undefined && only !== 'problems') return
  const cluster = await createCluster({ nodes: 12, seed: 1 })
  const names = Array.from({ length: workloads }, (_, index) => `app-${index}`)
  // One workload in ten cannot start, so that there is something to explain.
  const create = (name: string, index: number): string =>
    `kubectl create deployment ${name} --image=nginx:${index % 10 === 0 ? 'none' : '1.27'} --replicas=${replicas}; kubectl expose deployment ${name} --port=80`
  const startMs = await cpuMsOf(async () => {
    await cluster.exec(names.map(create).join('\n'))
    await cluster.advance('40s')
  })
  const found = (await cluster.problems()).length
  if (found !== 1) throw new Error(`expected the one missing image, but found ${found} problems`)
  const times: number[] = []
  for (let round = 0; round < rounds; round++) {
    await cluster.advance('1s')
    times.push(await cpuMsOf(() => cluster.problems()))
  }
  await cluster.close()
  const medianMs = times.toSorted((a, b) => a - b)[Math.floor(rounds / 2)] ?? 0
  yield {
    name: 'problems: one query against starting 1,000 pods',
    value: (100 * medianMs) / startMs,
    unit: '%',
    goal: 1,
  }
}
