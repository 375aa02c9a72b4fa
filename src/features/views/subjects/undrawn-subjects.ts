import { isSystem } from '#src/state/narration/resolve-subjects.ts'
import type { ObjectView } from '#workers/contract/views.ts'

export type UndrawnSubject = {
  readonly object: ObjectView
  /** With the namespace, unless that is `default`. */
  readonly name: string
  /** Its labels and its taints, as far as they are subjects. */
  readonly tags: readonly string[]
  /** Of a node or a namespace: its unfinished application pods by workload, such as `shop ×2`. */
  readonly pods?: readonly string[]
  /** Of a node: the CPU that no pod requests, if that is a subject. */
  readonly freeCpuMillis?: number
  /** Of a node: its routes, if they are a subject and the view reports them. */
  readonly routes?: readonly string[] | undefined
}

/** A bare kind can stand for any number of objects, which would leave the view no room. */
export const maxSubjectCards = 6

/** The objects that need a card, because the view does not draw them or the detail that is asked for. */
export function undrawnSubjects(
  subjects: readonly string[],
  drawn: ReadonlySet<string>,
  objects: ReadonlyMap<string, ObjectView>,
  routes?: Readonly<Record<string, readonly string[]>>,
): UndrawnSubject[] {
  const all = [...objects.values()]
  const objectOf = (key: string): ObjectView | undefined =>
    key.startsWith('machine:')
      ? all.find(({ node, name }) => node && key === `machine:${node.machine ?? name}`)
      : objects.get(/^(?:object|detail):([^/]+)/.exec(key)?.[1] ?? '')
  return [...new Set(subjects.flatMap((key) => (!drawn.has(key) && objectOf(key)) || []))].map((object) => {
    const { uid, kind, namespace, name, labels, node } = object
    const has = (detail: string): boolean => subjects.includes(`detail:${uid}/${detail}`)
    const contains = (pod: ObjectView): boolean =>
      node ? occupies(pod, name) && !isSystem(pod) : pod.namespace === name && isUnfinished(pod)
    return {
      object,
      name: ['', 'default'].includes(namespace) ? name : `${namespace}/${name}`,
      tags: [
        ...(has('labels') ? Object.entries(labels).map((pair) => pair.join('=')) : []),
        ...((has('taints') && node?.taints) || []),
      ],
      ...(has('routes') && { routes: routes?.[node?.machine ?? name] }),
      ...(has('cpu') && { freeCpuMillis: freeCpuMillis(object, all) }),
      ...((node || kind === 'Namespace') && { pods: countByWorkload(all.filter(contains), objects) }),
    }
  })
}

function countByWorkload(pods: readonly ObjectView[], objects: ReadonlyMap<string, ObjectView>): string[] {
  const counts = new Map<string, number>()
  for (const pod of pods) {
    const { name } = objects.get(pod.root) ?? pod
    counts.set(name, (counts.get(name) ?? 0) + 1)
  }
  return [...counts].map(([name, count]) => (count > 1 ? `${name}\u00a0×${count}` : name)).sort()
}

function freeCpuMillis({ name, node }: ObjectView, all: readonly ObjectView[]): number {
  const pods = all.filter((object) => occupies(object, name))
  return pods.reduce((free, { pod }) => free - (pod?.cpuMillis ?? 0), node?.allocatableCpuMillis ?? 0)
}

function occupies(object: ObjectView, node: string): boolean {
  return object.pod?.node === node && isUnfinished(object)
}

function isUnfinished({ pod }: ObjectView): boolean {
  return pod !== undefined && !['Succeeded', 'Failed'].includes(pod.phase)
}
