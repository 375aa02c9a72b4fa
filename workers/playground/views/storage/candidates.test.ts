import { expect, it } from 'vitest'
import type { PersistentVolume, PersistentVolumeClaim } from '#workers/apis/core/types.ts'
import { candidatesFor } from './candidates.ts'

it.each<[string | undefined, PersistentVolumeClaim['spec'], PersistentVolume['spec']]>([
  [undefined, { resources: { requests: { storage: '1Gi' } } }, { capacity: { storage: '1024Mi' } }],
  ['size', { resources: { requests: { storage: '1Gi' } } }, { capacity: { storage: '1G' } }],
  [undefined, { storageClassName: '' }, {}],
  ['class', { storageClassName: 'fast' }, {}],
  [undefined, { accessModes: ['ReadWriteOnce'] }, { accessModes: ['ReadWriteOnce', 'ReadWriteMany'] }],
  ['access-mode', { accessModes: ['ReadWriteOnce'] }, { accessModes: ['ReadWriteMany'] }],
  ['volume-mode', {}, { volumeMode: 'Block' }],
  ['labels', { selector: { matchLabels: { tier: 'gold' } } }, {}],
  ['taken', {}, { claimRef: { name: 'other' } }],
])('finds the mismatch %s between the claim %j and the volume %j', (mismatch, wanted, offered) => {
  const claim = { metadata: { name: 'data' }, spec: wanted } as PersistentVolumeClaim
  const volume = { metadata: { name: 'disk' }, spec: offered } as PersistentVolume
  expect(candidatesFor(claim, [volume])[0]?.mismatch).toBe(mismatch)
})
