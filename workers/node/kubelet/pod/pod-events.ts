// The Events that a kubelet writes about its pods, with the field path of the container that each is about.

import type { Pod } from '#workers/apis/core/types.ts'
import type { EventRecorder } from '#workers/client-go/event-recorder.ts'
import { klog } from '#workers/component-base/klog.ts'
import type { Host } from '#workers/simulation/host.ts'

export class PodEvents {
  readonly #recorder: Pick<EventRecorder, 'event'>
  readonly #host: Host

  constructor(host: Host, recorder: Pick<EventRecorder, 'event'>) {
    this.#host = host
    this.#recorder = recorder
  }

  /** With '' as `container`, the Event is about the whole pod. */
  normal(pod: Pod, container: string, reason: string, message: string): void {
    this.#recorder.event(pod, 'Normal', reason, message, fieldPathOf(pod, container))
  }

  warning(pod: Pod, container: string, reason: string, message: string): void {
    // Without an API server, the journal is the only record of a failing static pod.
    if (reason === 'BackOff' || reason.startsWith('Failed'))
      klog(this.#host, 'E', 'pod_workers.go:1324', 'Error syncing pod, skipping', {
        err: message,
        pod: `${pod.metadata.namespace}/${pod.metadata.name}`,
      })
    this.#recorder.event(pod, 'Warning', reason, message, fieldPathOf(pod, container))
  }
}

/** Caches field paths, since there are few container names and many Events for each. */
const fieldPaths = new Map<string, { readonly fieldPath: string }>()
const maxFieldPaths = 1_000

/** `spec.initContainers{i1}`. Like kubecontainer.GenerateContainerRef. */
function fieldPathOf({ spec }: Pod, container: string): { fieldPath?: string } {
  if (container === '') return {}
  const lists = ['initContainers', 'ephemeralContainers'] as const
  const list = lists.find((name) => spec[name]?.some((one) => one.name === container)) ?? 'containers'
  const text = `spec.${list}{${container}}`
  const known = fieldPaths.get(text)
  if (known) return known
  if (fieldPaths.size >= maxFieldPaths) fieldPaths.clear()
  const made = { fieldPath: text }
  fieldPaths.set(text, made)
  return made
}

/** `web-1_default(3b1f…)`. Like format.Pod. */
export function podText({ metadata }: Pod): string {
  return `${metadata.name}_${metadata.namespace}(${metadata.uid})`
}
