// Enforces the limit on volumes per driver that a node's CSINode states. Like plugins/nodevolumelimits.
import type { Plugin } from '../plugin.ts'

export const nodeVolumeLimits: Plugin = {
  name: 'NodeVolumeLimits',
  filter: (pod, { lookups }) => lookups.volumes?.limits(pod),
  hints: {
    'storage-changed': () => true,
    'pod-deleted': ({ pod: gone }) =>
      (gone.spec.volumes ?? []).some((one) => one.persistentVolumeClaim ?? one.ephemeral),
    'node-added': () => true,
  },
}
