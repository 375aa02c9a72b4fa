// Rejects nodes on which the pod would conflict with another pod's exclusive disk or claim. Like
// plugins/volumerestrictions. The checks are in volume-conflicts.ts.

import { claimsOf } from '#workers/apis/core/pod/volume-claims.ts'
import type { Plugin } from '../plugin.ts'

export const volumeRestrictions: Plugin = {
  name: 'VolumeRestrictions',
  filter: (pod, cache) => cache.lookups.volumes?.restrictions(pod, cache),
  hints: {
    'node-added': () => true,
    'storage-changed': (_, { pod }) => claimsOf(pod).length > 0,
    'pod-deleted': ({ pod: gone }, { pod }) =>
      (gone.spec.volumes ?? []).length > 0 && gone.metadata.namespace === pod.metadata.namespace,
  },
}
