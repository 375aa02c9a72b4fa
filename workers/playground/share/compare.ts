// Compares the receiver's cluster with the sender's.

import { createMergePatch } from '../../apimachinery/create-merge-patch.ts'
import { deepEqual } from '../../apimachinery/deep-equal.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import type { ConfigMap, Pod, Service } from '../../apis/core/types.ts'
import type { Problem } from '../../contract/problems.ts'
import type { ShareDifference } from '../../contract/sharing.ts'
import { assumedCalls } from '../../well-known/assumed-calls.ts'
import { namedHosts } from '../../well-known/named-hosts.ts'
import { originOf } from '../projection/origin-of.ts'
import type { Bundle } from './bundle.ts'
import { hasStableName, isFinished, isUsers } from './carried-objects.ts'
import { manifestOf } from './manifest-of.ts'
import { nodeSettings } from './plan-nodes.ts'
import { isChangedByUser } from './plan-stages.ts'
import { byId, idOf, labelOf, named, type Present } from './present.ts'
import { isServing, type Workload, workloadsIn } from './workloads.ts'

/** Workloads whose number of ready pods differs, or whose pods run other images. */
export function compareWorkloads(sender: readonly KubeObject[], receiver: readonly KubeObject[]): ShareDifference[] {
  const theirs = workloadsIn(receiver)
  const pairs = [...workloadsIn(sender)].flatMap(([id, own]) => {
    const other = theirs.get(id)
    // A Job's pods are ready only in passing.
    return other && own.object.kind !== 'Job' ? [[own, other] as const] : []
  })
  const readyOf = ({ pods }: Workload): number => pods.filter(isServing).length
  const imagesOf = ({ pods }: Workload): string[] =>
    [...new Set(pods.filter(isServing).flatMap(({ spec }) => spec.containers.map(({ image = '' }) => image)))].sort()
  return [
    ...pairs
      .filter(([own, other]) => readyOf(own) !== readyOf(other))
      .map(
        ([own, other]): ShareDifference => ({
          type: 'readiness',
          name: labelOf(own.object),
          sender: readyOf(own),
          receiver: readyOf(other),
        }),
      ),
    ...named(
      'other-revision',
      pairs
        .filter(([own, other]) => readyOf(own) === readyOf(other) && !deepEqual(imagesOf(own), imagesOf(other)))
        .map(([own]) => labelOf(own.object)),
    ),
  ]
}

/** Workloads that are assumed to call other Services, as when a host was inside a value that has been replaced. */
export function compareCalls(sender: readonly KubeObject[], receiver: readonly KubeObject[]): ShareDifference[] {
  const theirs = callsIn(receiver)
  return named(
    'other-calls',
    [...callsIn(sender)].flatMap(([label, calls]) => ((theirs.get(label) ?? calls) === calls ? [] : label)),
  )
}

function callsIn(objects: readonly KubeObject[]): ReadonlyMap<string, string> {
  const stored = byId(objects)
  const services = objects.filter((one): one is Service => one.kind === 'Service')
  const callsOf = ({ metadata, spec }: Pod): string[] => {
    const hosts = namedHosts(
      spec,
      (name, kind) => stored.get(` ${kind} ${metadata.namespace}/${name}`) as ConfigMap | undefined,
    )
    return assumedCalls(hosts, metadata, services).map(({ service, port }) => `${service}:${port}`)
  }
  return new Map(
    [...workloadsIn(objects).values()]
      .filter(({ pods }) => pods.length > 0)
      .map(({ object, pods }) => [labelOf(object), [...new Set(pods.flatMap(callsOf))].sort().join()]),
  )
}

export function compareProblems(sender: readonly Problem[], receiver: readonly Problem[]): ShareDifference[] {
  const keyOf = ({ cause, object: { kind, namespace, name } }: Problem): string =>
    [cause, kind, namespace, kind === 'Pod' ? name.replace(/(-\w{6,10})?-\w{5}$/, '') : name].join()
  const onlyIn = (own: readonly Problem[], other: readonly Problem[]): Problem[] => {
    const keys = new Set(other.map(keyOf))
    return own.filter((one) => !keys.has(keyOf(one)))
  }
  return [
    ...onlyIn(sender, receiver).map(({ title }): ShareDifference => ({ type: 'missing-problem', title })),
    ...onlyIn(receiver, sender).map(({ title }): ShareDifference => ({ type: 'extra-problem', title })),
  ]
}

/** `baseline` is the receiver's cluster before the user's objects. */
export function compareObjects(
  sender: Present,
  bundle: Bundle,
  baseline: Present,
  receiver: Present,
): ShareDifference[] {
  const [own, fresh, theirs] = [byId(sender.objects), byId(baseline.objects), byId(receiver.objects)]
  const isChanged = (object: KubeObject): boolean => {
    const [manifest, other] = [bundle.manifests[idOf(object)], theirs.get(idOf(object))]
    if (!other) return false
    if (object.kind === 'Node') return !deepEqual(nodeSettings(object), nodeSettings(other))
    const installed = fresh.get(idOf(object))
    if (!manifest || (installed && !isChangedByUser(object, installed))) return false
    const { spec, ...rest } = createMergePatch(manifestOf(other), manifest)
    // A manifest names a cluster IP or a volume only if it must.
    return (
      Object.keys(rest).length + Object.keys(spec ?? {}).filter((key) => !/^(clusterIP|volumeName)$/.test(key)).length >
      0
    )
  }
  // The control plane creates some of its own objects only after a while.
  const isCompared = (one: KubeObject): boolean =>
    hasStableName(one) && (isUsers(one) || fresh.has(idOf(one)) || originOf(one, one) !== 'system')
  const labels = (objects: readonly KubeObject[], test: (object: KubeObject) => boolean): string[] =>
    objects.filter(test).map(labelOf)
  return [
    ...named(
      'missing-objects',
      labels(sender.objects, (one) => isCompared(one) && !theirs.has(idOf(one))),
    ),
    ...named('changed-objects', labels(sender.objects, isChanged)),
    ...named(
      'extra-objects',
      labels(receiver.objects, (one) => isCompared(one) && !own.has(idOf(one))),
    ),
    ...named(
      'finished',
      labels(sender.objects, (one) => isUsers(one) && isFinished(one) && !theirs.has(idOf(one))),
    ),
  ]
}

export function compareMachines(sender: Present, receiver: Present): ShareDifference[] {
  const bare = new Set(sender.topology.machines.flatMap(({ name, image }) => (image ? name : [])))
  const theirs = new Map(receiver.machines.map(({ name, files }) => [name, files]))
  const paths = sender.machines.flatMap(({ name, files }) => {
    const other = theirs.get(name) ?? {}
    const differing = Object.keys({ ...files, ...other }).filter((path) => files[path] !== other[path])
    return bare.has(name) ? [] : differing.map((path) => `${name}:${path}`)
  })
  return named('machine-files', paths)
}
