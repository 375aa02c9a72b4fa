// Restricts a pod to the nodes on which its volumes are available or can be provisioned. Like plugins/volumebinding.
// volume-binder.ts binds the claims.

import { claimsOf } from '#workers/apis/core/pod/volume-claims.ts'
import type { NodeFilter, Rejection } from '../framework.ts'
import type { Plugin } from '../plugin.ts'

export const volumeBinding: Plugin = {
  name: 'VolumeBinding',
  filter(pod, { lookups }): NodeFilter | Rejection | undefined {
    const [claim] = claimsOf(pod.pod)
    if (claim === undefined) return undefined
    const { volumes } = lookups
    if (volumes !== undefined) return volumes.filter(pod)
    const reasons = [`persistentvolumeclaim ${JSON.stringify(claim)} not found`]
    return { plugin: 'VolumeBinding', code: 'UnschedulableAndUnresolvable', reasons }
  },
  hints: {
    'storage-changed': (_, { pod }) => claimsOf(pod).length > 0,
    'node-added': () => true,
    'node-changed': ({ changed }) => changed.labels,
  },
}
