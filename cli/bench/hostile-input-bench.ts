// The CPU time of hostile input against ordinary input of the same size. Quadratic work shows as a ratio in the hundreds.
import type { KubeObject } from '../../workers/apimachinery/object.ts'
import { yamlLimits } from '../../workers/apimachinery/yaml-limits.ts'
import type { Pod, PodSpec } from '../../workers/apis/core/types.ts'
import { readManifests } from '../../workers/clients/kubectl/resource/manifest-reader.ts'
import { readJson } from '../../workers/control-plane/kube-apiserver/endpoints/read-body.ts'
import { whatWouldFit } from '../../workers/control-plane/kube-scheduler/fixes/what-would-fit.ts'
import { cpuMsOf, type Measure, median } from './measure.ts'

type Pair = { readonly hostile: () => unknown; readonly ordinary: () => unknown }

const rounds = 3
const times = <T>(count: number, item: (index: number) => T): T[] => Array.from({ length: count }, (_, i) => item(i))

const pairs: Readonly<Record<string, () => Pair>> = {
  // Its size is what it may expand to.
  'an alias bomb': () =>
    yamlPair(
      `a0: &a0 [x]\n${times(12, (i) => `a${i + 1}: &a${i + 1} [${times(9, () => `*a${i}`).join()}]\n`).join('')}`,
      yamlLimits.aliasedValues * 'x,'.length,
    ),
  'nested brackets': () => yamlPair('a: {'.repeat(25_000)),
  'nested sequences': () => yamlPair(`${'- '.repeat(50_000)}a`),
  'nested mappings': () => yamlPair(times(450, (i) => `${' '.repeat(i)}a:\n`).join('')),
  indentation: () => yamlPair(`${' '.repeat(200_000)}a: b`),
  escapes: () => yamlPair(`"${'\\"'.repeat(100_000)}"`),
  'duplicate JSON keys': () => ({ hostile: jsonRequest(() => 10_000), ordinary: jsonRequest((i) => 10_000 + i) }),
  'a pod that no single fix helps': () => ({
    hostile: fixSearch({ nodeSelector: { a: 'b' } }),
    ordinary: fixSearch({}),
  }),
}

export async function* measureHostileInput(only: string | undefined): AsyncGenerator<Measure> {
  if (only !== undefined && only !== 'hostile') return
  for (const [name, create] of Object.entries(pairs)) {
    const { hostile, ordinary } = create()
    const ratios: number[] = []
    for (let round = 0; round < rounds; round++)
      ratios.push((await cpuMsOf(async () => hostile())) / (await cpuMsOf(async () => ordinary())))
    yield { name: `hostile: ${name}`, value: median(ratios), unit: '×', goal: 20 }
  }
}

/** kubectl and the API server share the YAML reader. */
function yamlPair(text: string, size = text.length): Pair {
  const item = '- name: web\n  image: nginx\n'
  const ordinary = `items:\n${item.repeat(size / item.length)}`
  return { hostile: () => readManifests(text), ordinary: () => readManifests(ordinary) }
}

function jsonRequest(key: (index: number) => number): () => unknown {
  const text = `{"data":{${times(40_000, (i) => `"k${key(i)}":"v"`).join()}}}`
  return () => readJson(text, 'ConfigMap', false).findings([])
}

/** Searches the fixes for a pod that is too large for each of 1,000 nodes. */
function fixSearch(spec: Partial<PodSpec>): () => unknown {
  const pod = (name: string, more: Partial<PodSpec>): Pod => ({
    kind: 'Pod',
    metadata: { name, namespace: 'default', uid: name },
    spec: { containers: [{ name: 'web', image: 'nginx', resources: { requests: { cpu: '3' } } }], ...more },
  })
  const status = { allocatable: { cpu: '4', memory: '8Gi', pods: '110' } }
  const objects = times(1000, (i) => [
    { kind: 'Node', metadata: { name: `n${i}` }, spec: { unschedulable: i % 50 === 0 }, status },
    pod(`on-n${i}`, { nodeName: `n${i}` }),
  ]).flat() as KubeObject[]
  return () => whatWouldFit(pod('web', spec), objects)
}
