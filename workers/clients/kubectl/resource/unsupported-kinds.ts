// The kinds that a real API server serves by default, and the simulation does not. docs/fields.md lists them.
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import { fail } from '../errors.ts'

const groupByKind = {
  ClusterTrustBundle: 'certificates.k8s.io',
  DeviceTaintRule: 'resource.k8s.io',
  PodCertificateRequest: 'certificates.k8s.io',
  StorageVersionMigration: 'storagemigration.k8s.io',
}

/** Fails if `name`, a kind or its plural in any case, is one of them. An empty `group` matches any. */
export function rejectUnsupportedKind(name: string, group: string): void {
  for (const [kind, own] of Object.entries(groupByKind))
    if (name.toLowerCase().replace(/s$/, '') === kind.toLowerCase() && own.startsWith(group))
      fail(notSupported(`the kind ${kind}`))
}
