// All three rehearsals of the twelve-service demo, including the replay that each starts with, against a boot in the same process.
import { createCluster } from '../node-sdk.ts'
import { demoManifest } from './demo-bench.ts'
import { cpuMsOf, type Measure } from './measure.ts'

const rounds = 3

export async function* measureRehearsal(only: string | undefined): AsyncGenerator<Measure> {
  if (only !== undefined && only !== 'rehearsal') return
  const cluster = await createCluster()
  await cluster.apply(demoManifest())
  await cluster.exec('kubectl wait deployment --all --for=condition=Available --timeout=5m')
  const rehearse = async (): Promise<void> => {
    const stuck = (await cluster.rehearse()).find(({ completed }) => !completed)
    if (stuck) throw new Error(stuck.message)
  }
  // The first round loads the code.
  await rehearse()
  const ratios: number[] = []
  for (let round = 0; round < rounds; round++) {
    const bootMs = await cpuMsOf(async () => (await createCluster()).close())
    ratios.push((await cpuMsOf(rehearse)) / bootMs)
  }
  await cluster.close()
  const median = ratios.toSorted((a, b) => a - b)[rounds >> 1] ?? Number.NaN
  yield { name: 'rehearsal: three scenarios for 12 services, CPU', value: median, unit: '× boot', goal: 20 }
}
