// Whether reading a manifest costs the same per character at the size limit as at an eighth of it.
import { yamlLimits } from '../../workers/apimachinery/yaml-limits.ts'
import { readManifests } from '../../workers/clients/kubectl/resource/manifest-reader.ts'
import { monitoringStack } from '../testing/monitoring-stack.ts'
import { cpuMsOf, heapBytes, type Measure } from './measure.ts'

const rounds = 5

export async function* measureYaml(only: string | undefined): AsyncGenerator<Measure> {
  const name = 'yaml: 9 MB against an eighth, per character'
  if (only !== undefined && !name.includes(only)) return
  const [small, large] = [monitoringStack(yamlLimits.characters / 8), monitoringStack(yamlLimits.characters)]
  await costOf(large)
  const ratios = { time: [] as number[], memory: [] as number[] }
  for (let round = 0; round < rounds; round++) {
    const [few, many] = [await costOf(small), await costOf(large)]
    for (const what of ['time', 'memory'] as const) ratios[what].push(many[what] / few[what])
  }
  for (const [what, values] of Object.entries(ratios))
    yield { name: `${name}, ${what}`, value: values.toSorted((a, b) => a - b)[rounds >> 1] ?? 0, unit: '×', goal: 1.5 }
}

/** CPU time, and the heap that the result holds. */
async function costOf(text: string): Promise<{ readonly time: number; readonly memory: number }> {
  const files: ReturnType<typeof readManifests>[] = []
  const before = heapBytes()
  const ms = await cpuMsOf(async () => files.push(readManifests(text)))
  const bytes = heapBytes() - before
  const [error] = files.flatMap(({ errors }) => errors)
  if (error) throw new Error(error.message)
  return { time: ms / text.length, memory: bytes / text.length }
}
