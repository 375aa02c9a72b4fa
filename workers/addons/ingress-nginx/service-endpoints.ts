// Where the controller finds the pods of a Service: in EndpointSlices, or before release 1.4 in Endpoints.

import { at } from '../../apimachinery/json-value.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import type { Endpoints, Pod } from '../../apis/core/types.ts'
import type { EndpointSlice } from '../../apis/discovery/types.ts'
import { endpointSlices, endpoints } from '../../apis/resources.ts'
import type { Informer } from '../../client-go/informer.ts'
import type { InformerFactory } from '../../client-go/informer-factory.ts'
import type { RestClient } from '../../client-go/rest-client.ts'

export type ServiceEndpoints = {
  readonly informer: Pick<Informer<KubeObject>, 'addHandler'>
  /** `key` is `namespace/name`. */
  slicesOf(key: string): readonly EndpointSlice[]
}

/** Unlike the original, an old release that may not list Endpoints reads slices, which is all that the simulated manifests allow. */
export async function readsEndpoints(client: RestClient, { spec }: Pod): Promise<boolean> {
  if (!spec.containers.some(({ image = '' }) => /controller:v?(0|1\.[0-3])\./.test(image))) return false
  const { body } = await client.request('POST', '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews', {
    apiVersion: 'authorization.k8s.io/v1',
    kind: 'SelfSubjectAccessReview',
    spec: { resourceAttributes: { verb: 'list', resource: 'endpoints' } },
  })
  return at(body, 'status', 'allowed') === true
}

export function watchEndpointSlices(informers: InformerFactory): ServiceEndpoints {
  const service = ({ metadata }: EndpointSlice) => [
    `${metadata.namespace}/${metadata.labels?.['kubernetes.io/service-name']}`,
  ]
  const informer = informers.informer<KubeObject & EndpointSlice>(endpointSlices, { indexers: { service } })
  return { informer, slicesOf: (key) => informer.byIndex('service', key) }
}

export function watchEndpoints(informers: InformerFactory): ServiceEndpoints {
  const informer = informers.informer<KubeObject & Endpoints>(endpoints)
  return {
    informer,
    slicesOf: (key) =>
      (informer.get(key)?.subsets ?? []).map(({ ports, addresses = [] }) => ({
        metadata: { name: key },
        addressType: 'IPv4',
        ports,
        endpoints: addresses.map(({ ip }) => ({ addresses: [ip] })),
      })),
  }
}
