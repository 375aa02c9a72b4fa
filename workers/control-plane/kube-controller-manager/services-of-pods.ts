// Which Services a change of a pod concerns, and what of a pod its Services show. Like
// k8s.io/endpointslice/util/controller_utils.go.
import { deepEqual } from '../../apimachinery/deep-equal.ts'
import { fromLabels, matchesSelector } from '../../apimachinery/label-selector.ts'
import { memoize } from '../../apimachinery/memoize.ts'
import { keyOf } from '../../apimachinery/object.ts'
import type { Pod, Service, ServicePort } from '../../apis/core/types.ts'
import { services } from '../../apis/resources.ts'
import type { Informer } from '../../client-go/informer.ts'
import type { InformerFactory } from '../../client-go/informer-factory.ts'
import { candidatesFor } from './pod-indexes.ts'
import { isPodReady, isPodTerminal, podCondition } from './pod-state.ts'

export function serviceInformer(informers: InformerFactory): Informer<Service> {
  return informers.informer<Service>(services, {
    indexers: { namespace: (service) => [service.metadata.namespace ?? ''] },
  })
}

const selectorOf = memoize(({ spec }: Service) => spec.selector && fromLabels(spec.selector))

export function selectsPod(service: Service, pod: Pod): boolean {
  return matchesSelector(selectorOf(service), pod.metadata.labels)
}

/** Keys of the Services that a change of a pod concerns; `old` or `pod` is missing when it is new or gone. */
export function servicesToUpdate(informer: Informer<Service>, old: Pod | undefined, pod: Pod | undefined): string[] {
  const either = pod ?? old
  if (!either) return []
  const labelsChanged = !deepEqual(old?.metadata.labels, pod?.metadata.labels)
  const isVisible = old === undefined || pod === undefined || isVisiblyChanged(old, pod)
  if (!isVisible && !labelsChanged) return []
  return informer
    .byIndex('namespace', either.metadata.namespace ?? '')
    .filter((service) => {
      const [before, after] = [old && selectsPod(service, old), pod && selectsPod(service, pod)]
      return isVisible ? before || after : before !== after
    })
    .map(keyOf)
}

/** Like podEndpointsChanged. */
function isVisiblyChanged(old: Pod, pod: Pod): boolean {
  return (
    old.metadata.deletionTimestamp !== pod.metadata.deletionTimestamp ||
    isPodReady(old) !== isPodReady(pod) ||
    isPodTerminal(old) !== isPodTerminal(pod) ||
    old.spec.nodeName !== pod.spec.nodeName ||
    old.status?.podIP !== pod.status?.podIP ||
    !deepEqual(old.status?.podIPs, pod.status?.podIPs) ||
    old.spec.hostname !== pod.spec.hostname ||
    old.spec.subdomain !== pod.spec.subdomain
  )
}

/** Finished pods and pods without an address are behind no Service; terminating ones only where they are asked for. */
export function isBehindService(pod: Pod, includeTerminating: boolean): boolean {
  if (isPodTerminal(pod) || !pod.status?.podIP) return false
  return includeTerminating || pod.metadata.deletionTimestamp === undefined
}

/** The number of a Service's target port on a pod; undefined when the pod has no port of that name. Like FindPort. */
export function targetPortOf(pod: Pod, { targetPort, port, protocol = 'TCP' }: ServicePort): number | undefined {
  if (typeof targetPort === 'number' && targetPort !== 0) return targetPort
  if (typeof targetPort !== 'string' || targetPort === '') return port
  const sidecars = (pod.spec.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always')
  for (const container of [...pod.spec.containers, ...sidecars])
    for (const each of container.ports ?? [])
      if (each.name === targetPort && (each.protocol ?? 'TCP') === protocol) return each.containerPort
  return undefined
}

/** The pod's host name, if the Service is the one that publishes it. */
export function hostnameBehind(service: Service, pod: Pod): string | undefined {
  const { hostname, subdomain } = pod.spec
  return hostname && subdomain === service.metadata.name && pod.metadata.namespace === service.metadata.namespace
    ? hostname
    : undefined
}

const triggerTimeAnnotation = 'endpoints.kubernetes.io/last-change-trigger-time'

/** A Service at the last look; `times` say when each of its pods had last become ready or not, by name. */
type Members = { readonly service: Service; readonly selected: WeakSet<Pod>; readonly times: Map<string, string> }

/**
 * The pods that each Service selects, and what moment its endpoints answer to. Like TriggerTimeTracker. Timestamps compare as
 * text. A rollout has this asked for each pod that changes: the others are known again without a look into them.
 */
export class SelectedPods {
  readonly #pods: Informer<Pod>
  readonly #known = new Map<string, Members>()

  constructor(pods: Informer<Pod>) {
    this.#pods = pods
  }

  /** `triggerTime` is that of the earliest of the changes since the last call; '' when nothing changed. */
  of(service: Service): { readonly pods: readonly Pod[]; readonly triggerTime: string } {
    const { namespace = '', creationTimestamp: created = '' } = service.metadata
    const known = this.#known.get(keyOf(service))
    const isSame = known?.service === service
    const times = known?.times ?? new Map<string, string>()
    const selected = isSame ? known.selected : new WeakSet<Pod>()
    const changed = created > (known?.service.metadata.creationTimestamp ?? '') ? [created] : []
    const pods = candidatesFor(this.#pods, namespace, service.spec.selector).filter((pod) => {
      if (selected.has(pod)) return true
      if (!selectsPod(service, pod)) return false
      const time = podCondition(pod, 'Ready')?.lastTransitionTime ?? ''
      if (time > (times.get(pod.metadata.name) ?? '')) changed.push(time)
      times.set(pod.metadata.name, time)
      selected.add(pod)
      return true
    })
    if (times.size > pods.length) keepOnly(times, pods)
    this.#known.set(keyOf(service), { service, selected, times })
    return { pods, triggerTime: known ? (changed.sort()[0] ?? '') : created }
  }

  forget(key: string): void {
    this.#known.delete(key)
  }
}

function keepOnly(times: Map<string, string>, pods: readonly Pod[]): void {
  const names = new Set(pods.map(({ metadata }) => metadata.name))
  for (const name of times.keys()) if (!names.has(name)) times.delete(name)
}

/** Annotations with the trigger time set, or without it. */
export function withTriggerTime(
  annotations: Readonly<Record<string, string>> | undefined,
  time: string,
): Readonly<Record<string, string>> | undefined {
  const { [triggerTimeAnnotation]: _, ...others } = annotations ?? {}
  if (time !== '') return { ...others, [triggerTimeAnnotation]: time }
  return Object.keys(others).length > 0 ? others : undefined
}
