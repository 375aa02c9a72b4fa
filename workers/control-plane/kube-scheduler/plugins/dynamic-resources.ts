// Filters nodes by whether the pod's device claims can be allocated there. Like plugins/dynamicresources. The
// allocation is in devices/, which is loaded lazily for the first pod with claims.
import type { Plugin } from '../plugin.ts'

export const dynamicResources: Plugin = {
  name: 'DynamicResources',
  weight: 2,
  filter: (pod, { lookups }) => lookups.devices?.filter(pod),
  score: (pod, { lookups }) => lookups.devices?.score(pod),
  hints: {
    'devices-changed': ({ helps }, pod) => helps(pod),
    'node-added': () => true,
    'node-changed': ({ changed }) => changed.labels || changed.allocatable,
  },
}
