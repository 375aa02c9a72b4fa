import { attributeNames, expectedValues, parseFence } from '../../common/figure/fence.ts'
import { viewSyntax } from '../../common/lesson/view-name.ts'
import { loadShapes } from '../../common/recording/load.ts'

type Subject = { readonly kind: string; readonly name: string }

const workloads = ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'Job', 'CronJob']
const createdKinds = [...workloads, 'Service', 'Ingress', 'ConfigMap', 'Secret', 'Namespace']
const kindsOfView: Readonly<Record<string, readonly string[]>> = {
  workload: workloads,
  service: ['Service'],
  storage: ['PersistentVolumeClaim'],
  pod: ['Pod', ...workloads],
  scheduler: ['Pod', ...workloads],
  node: ['Node'],
  app: ['Namespace'],
}

/** What can replace the last word of `typed`, which is a line of `source` up to the cursor. */
export function fenceCompletions(source: string, typed: string): string[] {
  if (/^# ?[a-z]*$/.test(typed))
    return ['setup:', 'play:', ...['try', 'control', 'load', ...attributeNames].map((name) => `${name}: `)]
  const [, key = ''] = /^# ?([a-z]+): /.exec(typed) ?? []
  const subjects = subjectsIn(source)
  const named = (kinds: readonly string[] = []): Subject[] => subjects.filter(({ kind }) => kinds.includes(kind))
  const words = expectedValues(key)
    .split(', ')
    .filter((value) => /^[a-z][a-z-]*$|^[A-Z][a-z]\w*$/.test(value))
  if (key === 'focus') return subjects.map(({ kind, name }) => (kind === 'Node' ? name : `${kind}/${name}`))
  if (key === 'load' && !/\d /.test(typed)) return /: [a-z]*$/.test(typed) ? loadShapes.map((shape) => `${shape} `) : []
  if (key === 'traffic' || key === 'load')
    return named(['Service', 'Ingress', 'Gateway']).map(({ kind, name }) => `${kind.toLowerCase()}/${name}`)
  if (key !== 'view') return words
  const views = viewSyntax.flatMap((syntax) => {
    const [start = '', type = ''] = /^([a-z]+):?/.exec(syntax) ?? []
    const whole = named(kindsOfView[type]).map(({ name }) => `${type}:${name}`)
    return whole.length > 0 && start !== type ? whole : [start, ...whole]
  })
  return [...new Set([...views, ...words])]
}

/** From the text alone, because a fence that is being typed does not run. */
function subjectsIn(source: string): Subject[] {
  const { attributes, blocks } = parseFence(source)
  const documents = blocks.flatMap(({ type, text }) => (type === 'yaml' ? text.split(/^---/m) : []))
  const declared = documents.map((text) => ({
    kind: /^kind: *(\w+)/m.exec(text)?.[1],
    name: /^metadata:[\s\S]*?(?<![\w/.-])name: *["']?([\w.-]+)/m.exec(text)?.[1],
  }))
  const commands = source.matchAll(
    /\b(?:kubectl|k) (?:(run)|(expose) \w+|create (\w+)(?: (?:generic|tls|clusterip|nodeport|loadbalancer))?)[ /](\w[\w.-]*)(?:.* --name[= ]([\w.-]+))?/g,
  )
  const created = [...commands].map(([, run, expose, resource = '', name, renamed]) => ({
    kind: run ? 'Pod' : expose ? 'Service' : createdKinds.find((kind) => kind.toLowerCase().startsWith(resource)),
    name: renamed ?? name,
  }))
  const workers = /^(single|stacked|external)$/.test(attributes['topology'] ?? 'single')
    ? Math.min(10, Number(attributes['workers'] ?? 3))
    : 0
  const nodes = Array.from({ length: workers }, (_, at) => ({ kind: 'Node', name: `worker-${at + 1}` }))
  return [...declared, ...created, ...nodes].flatMap(({ kind, name }) => (kind && name ? { kind, name } : []))
}
