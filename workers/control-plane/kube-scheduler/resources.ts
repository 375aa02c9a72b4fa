// Pod requests and node allocatable resources as plain numbers. Quantities are parsed and summed once per pod, and
// afterwards only added and compared.
import { integerValue, milliValue } from '../../apimachinery/quantity.ts'
import type { Container, Pod, PodSpec, PodStatus } from '../../apis/core/types.ts'

/** Amounts by resource. Scalars are extended resources and huge pages. */
export type Resources = {
  readonly milliCpu: number
  readonly memory: number
  readonly ephemeralStorage: number
  readonly scalars: ReadonlyMap<string, number>
}

type ResourceList = Readonly<Record<string, string>> | undefined
type Sums = Map<string, number>

/** The requests that scoring assumes for a container without any, so that such pods do not all go to one node. */
const nonZeroMilliCpu = 100
const nonZeroMemory = 200 * 1024 * 1024

/** Like k8s.io/component-helpers/resource PodRequests. */
export function podRequests(spec: PodSpec): Resources {
  return toResources(podSums(spec, containerSums))
}

/** A pod's requests. `nonZeroRequests` substitutes the defaults for containers without a CPU or memory request. */
export function takenByPod(pod: Pod): { readonly requests: Resources; readonly nonZeroRequests: Resources } {
  const { spec, status } = pod
  const ofContainer =
    status && mayBeResized(pod) ? (container: Container) => resizedSums(container, status) : containerSums
  const requests = toResources(podSums(spec, ofContainer))
  const nonZero = toResources(podSums(spec, (container) => withMinimum(ofContainer(container))))
  const isSame = nonZero.milliCpu === requests.milliCpu && nonZero.memory === requests.memory
  return { requests, nonZeroRequests: isSame ? requests : nonZero }
}

/** Whether the spec has changed since the pod was created. */
function mayBeResized({ metadata }: Pod): boolean {
  return (metadata.generation ?? 1) > 1
}

/** Whether the pod's effective requests have changed. Only CPU and memory can be resized. */
export function wasResized(old: Pod, pod: Pod): boolean {
  if (!mayBeResized(pod)) return false
  const [before, after] = [takenByPod(old).requests, takenByPod(pod).requests]
  return before.milliCpu !== after.milliCpu || before.memory !== after.memory
}

export function nodeResources(list: ResourceList): Resources & { readonly pods: number } {
  const sums = sumsOf(list)
  return { pods: sums.get('pods') ?? 0, ...toResources(sums) }
}

function podSums(spec: PodSpec, ofContainer: (container: Container) => Sums): Sums {
  const sums: Sums = new Map()
  for (const container of spec.containers) add(sums, ofContainer(container))
  if (spec.initContainers) raise(sums, initSums(spec.initContainers, sums, ofContainer))
  for (const [name, amount] of sumsOf(spec.resources?.requests)) sums.set(name, amount)
  if (spec.overhead) add(sums, sumsOf(spec.overhead))
  return sums
}

/**
 * The peak during initialization: each init container runs alongside the sidecars before it. Adds sidecars to `sums`.
 */
function initSums(containers: readonly Container[], sums: Sums, ofContainer: (container: Container) => Sums): Sums {
  const most: Sums = new Map()
  const sidecars: Sums = new Map()
  for (const container of containers) {
    const own = new Map(ofContainer(container))
    if (container.restartPolicy === 'Always') {
      add(sums, own)
      add(sidecars, own)
      raise(most, sidecars)
    } else {
      add(own, sidecars)
      raise(most, own)
    }
  }
  return most
}

function containerSums(container: Container): Sums {
  return sumsOf(container.resources?.requests)
}

/**
 * During a resize, the maximum of the desired, allocated and actual requests. An infeasible desired value is ignored.
 */
function resizedSums(container: Container, status: PodStatus): Sums {
  const { containerStatuses = [], initContainerStatuses = [], conditions = [] } = status
  const containerStatus = [...containerStatuses, ...initContainerStatuses].find(({ name }) => name === container.name)
  if (!containerStatus?.resources) return containerSums(container)
  const isInfeasible = conditions.some(({ reason }) => reason === 'Infeasible')
  const sums: Sums = new Map(isInfeasible ? none : containerSums(container))
  raise(sums, sumsOf(containerStatus.resources.requests))
  raise(sums, sumsOf(containerStatus.allocatedResources))
  return sums
}

function withMinimum(asked: Sums): Sums {
  const sums = new Map(asked)
  if (!sums.has('cpu')) sums.set('cpu', nonZeroMilliCpu)
  if (!sums.has('memory')) sums.set('memory', nonZeroMemory)
  return sums
}

/** Caches parsed resource lists. They are immutable, and shared by the containers of one template. */
const known = new WeakMap<object, Sums>()
const none: Sums = new Map()

function sumsOf(list: ResourceList): Sums {
  if (list === undefined) return none
  let sums = known.get(list)
  if (sums === undefined) {
    sums = new Map(Object.entries(list).map(([name, text]) => [name, amountOf(name, text)]))
    known.set(list, sums)
  }
  return sums
}

function amountOf(name: string, text: string): number {
  return name === 'cpu' ? milliValue(text) : integerValue(text)
}

function add(sums: Sums, more: Sums): void {
  for (const [name, amount] of more) sums.set(name, (sums.get(name) ?? 0) + amount)
}

function raise(sums: Sums, least: Sums): void {
  for (const [name, amount] of least) sums.set(name, Math.max(sums.get(name) ?? 0, amount))
}

const noScalars: ReadonlyMap<string, number> = new Map()

function toResources(sums: Sums): Resources {
  let scalars: Map<string, number> | undefined
  for (const [name, amount] of sums) {
    if (name === 'cpu' || name === 'memory' || name === 'ephemeral-storage' || name === 'pods') continue
    scalars ??= new Map()
    scalars.set(name, amount)
  }
  return {
    milliCpu: sums.get('cpu') ?? 0,
    memory: sums.get('memory') ?? 0,
    ephemeralStorage: sums.get('ephemeral-storage') ?? 0,
    scalars: scalars ?? noScalars,
  }
}
