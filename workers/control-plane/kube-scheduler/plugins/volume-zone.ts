// Restricts a pod to the zones of its volumes. Like plugins/volumezone.
import type { Plugin } from '../plugin.ts'

export const volumeZone: Plugin = {
  name: 'VolumeZone',
  filter: (pod, { lookups }) => lookups.volumes?.zones(pod),
  hints: {
    'storage-changed': () => true,
    'node-added': () => true,
    'node-changed': ({ changed }) => changed.labels,
  },
}
