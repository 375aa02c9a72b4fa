// The API resources of dynamic resource allocation. They are in a separate module because few clusters need them.
import type { Resource } from '../../apimachinery/resource.ts'

const kinds = { group: 'resource.k8s.io', version: 'v1' }

export const resourceClaimTemplates: Resource = { ...kinds, plural: 'resourceclaimtemplates', namespaced: true }
export const deviceClasses: Resource = { ...kinds, plural: 'deviceclasses', namespaced: false }
export const resourceSlices: Resource = { ...kinds, plural: 'resourceslices', namespaced: false }
