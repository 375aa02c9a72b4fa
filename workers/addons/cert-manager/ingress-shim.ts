// Creates a Certificate for each TLS entry of an Ingress that names an issuer. Like cert-manager's certificate-shim.
import { deepEqual } from '../../apimachinery/deep-equal.ts'
import { controllerOf, type KubeObject } from '../../apimachinery/object.ts'
import type { Ingress } from '../../apis/networking/types.ts'
import { type Context, ownerReferenceTo } from './context.ts'
import { apiVersion, certificates } from './types.ts'

export async function syncIngress({ cache, client }: Context, ingress: KubeObject & Ingress): Promise<void> {
  const { namespace = '', uid, annotations = {}, deletionTimestamp } = ingress.metadata
  const annotation = (name: string) => annotations[`cert-manager.io/${name}`]
  const name = annotation('cluster-issuer') ?? annotation('issuer')
  if (!name || deletionTimestamp) return
  const kind = annotation('cluster-issuer') ? 'ClusterIssuer' : (annotation('issuer-kind') ?? 'Issuer')
  const optional = {
    commonName: annotation('common-name'),
    duration: annotation('duration'),
    renewBefore: annotation('renew-before'),
  }
  const entries = new Map((ingress.spec.tls ?? []).map(({ secretName = '', hosts = [] }) => [secretName, hosts]))
  for (const [secretName, dnsNames] of entries) {
    const existing = cache.certificates.get(`${namespace}/${secretName}`)
    if (secretName === '' || dnsNames.length === 0 || (existing && controllerOf(existing)?.uid !== uid)) continue
    const spec = {
      secretName,
      dnsNames,
      issuerRef: { group: 'cert-manager.io', kind, name },
      ...Object.fromEntries(Object.entries(optional).filter(([, value]) => value)),
    }
    if (deepEqual(spec, existing?.spec)) continue
    const metadata = {
      name: secretName,
      namespace,
      ownerReferences: [ownerReferenceTo(ingress, 'networking.k8s.io/v1', 'Ingress')],
    }
    const certificate = { apiVersion, kind: 'Certificate', metadata, spec }
    await client.apply(certificates, certificate, 'cert-manager-ingress-shim')
  }
  for (const one of cache.certificates.list())
    if (controllerOf(one)?.uid === uid && !entries.has(one.spec.secretName))
      await client.delete(certificates, namespace, one.metadata.name)
}
