// What it costs to save and reopen a long run, as a multiple of a fresh boot in the same process.
import { createCluster } from '../node-sdk.ts'
import { cpuMsOf, type Measure } from './measure.ts'

const rounds = 7

export async function* measureReopen(only: string | undefined): AsyncGenerator<Measure> {
  if (only !== undefined && only !== 'reopen') return
  const restore = await tenHourRun()
  const ratios: number[] = []
  for (let round = 0; round < rounds; round++) {
    const bootMs = await cpuMsOf(async () => (await createCluster()).close())
    ratios.push((await cpuMsOf(async () => (await createCluster({ restore })).close())) / bootMs)
  }
  const median = ratios.sort((a, b) => a - b)[rounds >> 1] ?? Number.NaN
  yield { name: 'reopen a 10-hour run, CPU', value: median, unit: '× boot', goal: 3 }
  yield { name: 'saved 10-hour run', value: restore.length / 1000, unit: 'kB', goal: null }
}

async function tenHourRun(): Promise<string> {
  const cluster = await createCluster()
  await cluster.exec(
    'kubectl create deployment web --image=nginx --replicas=4 && kubectl expose deployment web --port 80',
  )
  await cluster.advance('10h')
  const saved = await cluster.save()
  await cluster.close()
  return saved
}
