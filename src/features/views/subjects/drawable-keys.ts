// The subjects that each view draws at every size if an author names them. What a view draws only if there is room is not listed.
import type { NodePod } from '#workers/contract/view-models/node.ts'
import type { ViewModels, ViewResult, ViewType } from '#workers/contract/view-models/view-result.ts'

const keysByView: { readonly [Type in ViewType]: (model: ViewModels[Type]) => readonly string[] } = {
  diagram: () => [],
  sequence: () => [],
  path: () => [],
  ships: ({ pods }) => pods.flatMap(({ pod }) => (pod.node ? [...objectKeys(pod), `detail:${pod.uid}/labels`] : [])),
  app: ({ cards }) =>
    cards.flatMap(({ object, services, rows, pods }) => objectKeys(object, ...services, ...rows, ...pods)),
  workload: ({ owner, groups, service, nodes = [] }) => {
    const pods = groups.flatMap(({ slots }) => slots.flatMap(({ pod }) => pod ?? []))
    return [
      ...objectKeys(owner, service, ...groups.map((group) => group.owner), ...pods),
      ...[owner, ...pods].map(({ uid }) => `detail:${uid}/labels`),
      ...nodes.flatMap(({ uid, name }) => [`machine:${name}`, `detail:${uid}/cpu`]),
    ]
  },
  service: ({ service, pods, policies, siblings, entries: [entry], dnsServer, nodes }) => [
    ...objectKeys(service, policies[0], entry, entry ? entry.controller : dnsServer),
    ...objectKeys(...siblings, ...pods.map(({ pod }) => pod)),
    ...nodes.flatMap(({ uid, name }) => [`machine:${name}`, `detail:${uid}/routes`]),
  ],
  storage: ({ claim, volume, pods }) => objectKeys(claim, volume, ...pods.map(({ pod }) => pod)),
  pod: ({ pod, machine }) => [...objectKeys(pod), `detail:${pod.uid}/user`, `machine:${machine}`],
  node: ({ machine: { name }, heartbeat, chain, pods }) => [
    `machine:${name}`,
    ...objectKeys(heartbeat && { uid: heartbeat.nodeUid }),
    ...chain.map((program) => `component:${name}/${program.name}`),
    ...pods.flatMap((pod) => nodePodKeys(pod, name)),
  ],
  image: () => [],
  apiserver: ({ server }) => [`component:${server}`],
  etcd: ({ members, userKeys }) => [
    ...members.flatMap(({ id, machine }) => [`component:${id}`, `machine:${machine}`]),
    ...userKeys.map(({ key }) => `key:${key}`),
  ],
  scheduler: ({ pod, nodes }) => [...objectKeys(pod), ...nodes.map(({ name }) => `machine:${name}`)],
  apply: () => [],
  charts: () => [],
}

export function drawableKeys(type: ViewType, { content, nodes = [] }: ViewResult): ReadonlySet<string> {
  return new Set(content ? keysByView[type](content.model as never) : nodes.map(({ name }) => `machine:${name}`))
}

/** A static pod also stands for the component that it runs, even while the API server does not know it. */
export function nodePodKeys({ name, isPod, summary }: NodePod, machine: string): readonly string[] {
  if (!isPod) return [`container:${machine}/${name}`]
  const program = name.endsWith(`-${machine}`) && name.slice(0, -machine.length - 1)
  return [...objectKeys(summary), ...(program ? [`component:${machine}/${program}`] : [])]
}

function objectKeys(...objects: readonly ({ readonly uid: string } | undefined)[]): string[] {
  return objects.flatMap((object) => (object?.uid ? `object:${object.uid}` : []))
}
