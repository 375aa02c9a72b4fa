// The endpoints of each Service and their readiness, derived from EndpointSlices.
import { type KubeObject, keyOf } from '../../apimachinery/object.ts'
import type { Endpoint, EndpointSlice } from '../../apis/discovery/types.ts'

type Behind = {
  /** The UIDs of the ready pods, and below, of the unready ones. */
  readonly pods: readonly string[]
  readonly unready: readonly string[]
  /** The ready addresses. */
  readonly addresses: readonly string[]
  /** The target of each Service port, as `name 8080`. */
  readonly ports: readonly string[]
}

export class ServiceEndpoints {
  /** By Service (`namespace/name`), and then by slice UID. */
  readonly slices: Map<string, ReadonlyMap<string, Behind>>

  constructor(from?: ServiceEndpoints) {
    this.slices = new Map(from?.slices)
  }

  /** Applies a change of a slice, and returns its Service as `namespace/name`, or ''. */
  see(object: KubeObject, deleted: boolean): string {
    const slice = object as EndpointSlice
    const { namespace = '', labels, uid = '' } = slice.metadata
    const name = labels?.['kubernetes.io/service-name']
    if (!name) return ''
    const service = `${namespace}/${name}`
    const slices = new Map(this.slices.get(service))
    if (deleted) slices.delete(uid)
    else slices.set(uid, behind(slice))
    if (slices.size > 0) this.slices.set(service, slices)
    else this.slices.delete(service)
    return service
  }

  of(service: KubeObject): Behind {
    const slices = [...(this.slices.get(keyOf(service))?.values() ?? [])]
    const all = (part: keyof Behind) => [...new Set(slices.flatMap((slice) => slice[part]))]
    return { pods: all('pods'), unready: all('unready'), addresses: all('addresses'), ports: all('ports') }
  }
}

function behind({ endpoints, ports }: EndpointSlice): Behind {
  const ready = (endpoints ?? []).filter(isReady)
  const unready = (endpoints ?? []).filter((endpoint) => !isReady(endpoint))
  return {
    pods: ready.flatMap(podOf),
    unready: unready.flatMap(podOf),
    addresses: ready.flatMap(({ addresses }) => addresses),
    ports: (ports ?? []).map(({ name, port }) => `${name ?? ''} ${port}`),
  }
}

function isReady({ conditions }: Endpoint): boolean {
  return conditions?.ready !== false
}

function podOf({ targetRef }: Endpoint): readonly string[] {
  return targetRef?.kind === 'Pod' && targetRef.uid ? [targetRef.uid] : []
}
