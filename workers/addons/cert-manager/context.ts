// What cert-manager's controllers share.
import { deepEqual } from '../../apimachinery/deep-equal.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import type { Resource } from '../../apimachinery/resource.ts'
import type { Secret } from '../../apis/core/types.ts'
import type { Ingress } from '../../apis/networking/types.ts'
import type { EventRecorder } from '../../client-go/event-recorder.ts'
import type { Informer } from '../../client-go/informer.ts'
import type { RestClient } from '../../client-go/rest-client.ts'
import type { Host } from '../../simulation/host.ts'
import type { Certificate, Issuer, Managed, Readiness } from './types.ts'

export type Context = {
  readonly host: Host
  readonly client: RestClient
  readonly recorder: EventRecorder
  /** Where the Secrets of ClusterIssuers are. */
  readonly clusterNamespace: string
  readonly cache: {
    readonly certificates: Informer<Certificate>
    readonly requests: Informer<Managed>
    readonly issuers: Informer<Issuer>
    readonly clusterIssuers: Informer<Issuer>
    readonly secrets: Informer<KubeObject & Secret>
    readonly ingresses: Informer<KubeObject & Ingress>
  }
}

export function caSecretOf({ cache, clusterNamespace }: Context, { metadata, spec }: Issuer): Secret | undefined {
  return spec?.ca && cache.secrets.get(`${metadata.namespace ?? clusterNamespace}/${spec.ca.secretName}`)
}

/** Writes the Ready condition and `fields`, if that changes the status. Resolves with whether it did. */
export async function setStatus(
  { host, client }: Context,
  resource: Resource,
  object: Managed,
  { isReady, reason, message }: Readiness,
  fields: object = {},
): Promise<boolean> {
  const { name, namespace = '', generation } = object.metadata
  const status = isReady ? 'True' : 'False'
  const before = object.status?.conditions?.find((one) => one.type === 'Ready' && one.status === status)
  const lastTransitionTime = before?.lastTransitionTime ?? host.clock.timestamp()
  const next = {
    ...fields,
    conditions: [
      ...(object.status?.conditions?.filter(({ type }) => type === 'Approved') ?? []),
      { type: 'Ready', status, reason, message, observedGeneration: generation, lastTransitionTime },
    ],
  }
  if (deepEqual({ ...object.status, ...next }, object.status)) return false
  await client.patch(resource, namespace, name, 'merge', { status: next }, 'status')
  return true
}

export function ownerReferenceTo({ metadata: { name, uid = '' } }: KubeObject, apiVersion: string, kind: string) {
  return { apiVersion, kind, name, uid, controller: true }
}
