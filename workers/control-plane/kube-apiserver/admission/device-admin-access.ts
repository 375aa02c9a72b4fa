// Allows claims and claim templates with `adminAccess` only in namespaces that are labeled for it. Upstream checks this
// in the kinds' strategies, not in a plugin: see AuthorizedForAdmin in pkg/registry/resource.
import { forbidden } from '#workers/apimachinery/field-error.ts'
import { invalidStatus } from '#workers/apimachinery/status-error.ts'
import type { ResourceClaim, ResourceClaimTemplate } from '#workers/apis/resource/types.ts'
import { reject } from '../status-error.ts'
import type { AdmissionPlugin } from './admission.ts'

const label = 'resource.kubernetes.io/admin-access'

export const plugin: Omit<AdmissionPlugin, 'name'> = {
  validate: ({ kind, name, namespace, object }, lookup) => {
    const spec = (object as ResourceClaim | ResourceClaimTemplate | undefined)?.spec
    const { devices } = (spec && 'spec' in spec ? spec.spec : spec) ?? {}
    const asks = devices?.requests?.findIndex(({ exactly }) => exactly?.adminAccess) ?? -1
    if (asks < 0 || lookup.get('namespaces', '', '', namespace)?.metadata.labels?.[label] === 'true') return
    const path = `spec.devices.requests[${asks}].adminAccess`
    const detail = `admin access to devices requires the \`${label}: true\` label on the containing namespace`
    reject(invalidStatus(kind, name, [forbidden(path, detail)]))
  },
}
