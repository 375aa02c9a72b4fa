import { describe, expect, it } from 'vitest'
import type { Event, PersistentVolume, PersistentVolumeClaim, Pod } from '#workers/apis/core/types.ts'
import {
  events,
  persistentVolumeClaims,
  persistentVolumes,
  pods,
  storageClasses,
  volumeAttributesClasses,
} from '#workers/apis/resources.ts'
import type { StorageClass, VolumeAttributesClass } from '#workers/apis/storage/types.ts'
import { ManagerWorld } from '../../testing/manager-world.ts'

const claim = (name = 'c', spec: Partial<PersistentVolumeClaim['spec']> = {}): PersistentVolumeClaim => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name, finalizers: ['kubernetes.io/pvc-protection'] },
  spec: {
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: '1Gi' } },
    storageClassName: 'tl',
    ...spec,
  },
})

const volume = (name = 'tl-pv', spec: Partial<PersistentVolume['spec']> = {}): PersistentVolume => ({
  apiVersion: 'v1',
  kind: 'PersistentVolume',
  metadata: { name, finalizers: ['kubernetes.io/pv-protection'] },
  spec: {
    capacity: { storage: '2Gi' },
    accessModes: ['ReadWriteOnce'],
    hostPath: { path: '/x' },
    persistentVolumeReclaimPolicy: 'Retain',
    storageClassName: 'tl',
    ...spec,
  },
})

const user: Pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'u' },
  spec: {
    containers: [{ name: 'c', image: 'nginx', volumeMounts: [{ name: 'v', mountPath: '/v' }] }],
    volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'c' } }],
  },
}

const storageClass = (volumeBindingMode: 'Immediate' | 'WaitForFirstConsumer'): StorageClass => ({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name: 'tl' },
  provisioner: 'example.com/disk',
  volumeBindingMode,
})

const phases = (world: ManagerWorld, kind: string, name: string) => {
  const all = world.changes
    .filter(({ object, verb }) => object.kind === kind && object.metadata.name === name && verb !== 'deleted')
    .map(({ object }) => (object as PersistentVolume).status?.phase)
  return all.filter((phase, i) => phase !== all[i - 1])
}

describe('claims and volumes', () => {
  it('follow the recorded lifecycle: pending, bound, in use by a pod, released', async () => {
    const world = await new ManagerWorld().boot()
    await world.create(persistentVolumeClaims, claim())
    await world.pass(500)
    expect(await world.events('PersistentVolumeClaim')).toEqual([
      'Warning ProvisioningFailed storageclass.storage.k8s.io "tl" not found',
    ])
    await world.create(persistentVolumes, volume())
    await world.pass(16_000)
    const bound = await world.get<PersistentVolumeClaim>(persistentVolumeClaims, 'c')
    expect(bound?.metadata.annotations).toEqual({
      'pv.kubernetes.io/bind-completed': 'yes',
      'pv.kubernetes.io/bound-by-controller': 'yes',
    })
    expect(bound?.spec.volumeName).toBe('tl-pv')
    expect(bound?.status).toEqual({
      phase: 'Bound',
      conditions: [expect.objectContaining({ type: 'Unused', status: 'True', reason: 'NoPodsUsingPVC' })],
      accessModes: ['ReadWriteOnce'],
      capacity: { storage: '2Gi' },
    })
    const owned = await world.get<PersistentVolume>(persistentVolumes, 'tl-pv', '')
    expect(owned?.spec.claimRef).toMatchObject({
      kind: 'PersistentVolumeClaim',
      namespace: 'default',
      name: 'c',
      uid: bound?.metadata.uid,
      apiVersion: 'v1',
    })
    await world.create(pods, user)
    await world.pass(1000)
    await world.delete(persistentVolumeClaims, 'c')
    await world.pass(1000)
    expect((await world.get(persistentVolumeClaims, 'c'))?.metadata.deletionTimestamp).toBeDefined()
    await world.delete(pods, 'u')
    await world.pass(1000)
    expect(await world.get(persistentVolumeClaims, 'c')).toBeUndefined()
    expect(phases(world, 'PersistentVolume', 'tl-pv')).toEqual(['Pending', 'Available', 'Bound', 'Released'])
    await world.delete(persistentVolumes, 'tl-pv', {}, '')
    await world.pass(500)
    expect(await world.get(persistentVolumes, 'tl-pv', '')).toBeUndefined()
  })

  it("are rebound when the volume's claimRef is removed", async () => {
    const world = await new ManagerWorld().boot()
    await world.create(persistentVolumes, volume())
    await world.create(persistentVolumeClaims, claim())
    await world.pass(16_000)
    await world.as((client) => client.patch(persistentVolumes, '', 'tl-pv', 'merge', { spec: { claimRef: null } }))
    await world.pass(500)
    expect((await world.get<PersistentVolume>(persistentVolumes, 'tl-pv', ''))?.status?.phase).toBe('Available')
    await world.pass(16_000)
    const found = await world.get<PersistentVolume>(persistentVolumes, 'tl-pv', '')
    expect([found?.status?.phase, found?.spec.claimRef?.name]).toEqual(['Bound', 'c'])
  })

  it('wait for the first consumer if their class requires it', async () => {
    const world = await new ManagerWorld().boot()
    await world.create(storageClasses, storageClass('WaitForFirstConsumer'))
    await world.create(persistentVolumeClaims, claim())
    await world.pass(500)
    expect(await world.events('PersistentVolumeClaim')).toEqual([
      'Normal WaitForFirstConsumer waiting for first consumer to be created before binding',
    ])
    const annotations = { 'volume.kubernetes.io/selected-node': 'worker-1' }
    await world.patch(persistentVolumeClaims, 'c', { metadata: { annotations } })
    await world.pass(500)
    const asked = await world.get<PersistentVolumeClaim>(persistentVolumeClaims, 'c')
    expect(asked?.metadata.annotations?.['volume.kubernetes.io/storage-provisioner']).toBe('example.com/disk')
    expect((await world.events('PersistentVolumeClaim')).at(-1)).toContain(
      'Waiting for a volume to be created either by',
    )
  })

  it('bind the smallest matching volume, and prefer a pre-bound one', async () => {
    const world = await new ManagerWorld().boot()
    await world.create(persistentVolumes, volume('big', { capacity: { storage: '10Gi' } }))
    await world.create(persistentVolumes, volume('small', { capacity: { storage: '1Gi' } }))
    await world.create(persistentVolumes, volume('tiny', { capacity: { storage: '100Mi' } }))
    const claimRef = { namespace: 'default', name: 'mine' }
    await world.create(persistentVolumes, volume('meant', { capacity: { storage: '5Gi' }, claimRef }))
    await world.pass(500)
    await world.create(persistentVolumeClaims, claim())
    await world.create(persistentVolumeClaims, claim('mine'))
    await world.pass(500)
    const nameOf = async (name: string) =>
      (await world.get<PersistentVolumeClaim>(persistentVolumeClaims, name))?.spec.volumeName
    expect([await nameOf('c'), await nameOf('mine')]).toEqual(['small', 'meant'])
  })

  it.each<[string, Partial<PersistentVolume['spec']>]>([
    ['requested PV is too small', { capacity: { storage: '500Mi' } }],
    ['storageClassName does not match', { storageClassName: 'other' }],
    ['incompatible volumeMode', { volumeMode: 'Block' }],
    ['incompatible accessMode', { accessModes: ['ReadOnlyMany'] }],
  ])('that name a volume stay Pending: %s', async (reason, spec) => {
    const world = await new ManagerWorld().boot()
    await world.create(persistentVolumes, volume('other-pv', spec))
    await world.create(persistentVolumes, volume())
    await world.create(persistentVolumeClaims, claim('wrong', { volumeName: 'other-pv' }))
    await world.create(persistentVolumeClaims, claim('right', { volumeName: 'tl-pv' }))
    await world.pass(1000)
    const phaseOf = async (name: string) =>
      (await world.get<PersistentVolumeClaim>(persistentVolumeClaims, name))?.status?.phase
    expect([await phaseOf('wrong'), await phaseOf('right')]).toEqual(['Pending', 'Bound'])
    expect(await world.events('PersistentVolumeClaim')).toContain(
      `Warning VolumeMismatch Cannot bind to requested volume "other-pv": ${reason}`,
    )
  })

  it('that request expansion wait for an external resizer', async () => {
    const world = await new ManagerWorld().boot()
    const growing: StorageClass = { ...storageClass('Immediate'), allowVolumeExpansion: true }
    await world.create(storageClasses, growing)
    await world.create(persistentVolumes, volume())
    await world.create(persistentVolumeClaims, claim())
    await world.pass(1000)
    const reported = async () =>
      (await world.events('PersistentVolumeClaim')).filter((event) => event.includes('ExternalExpanding'))
    const ask = async (storage: string) => {
      const patch = { spec: { resources: { requests: { storage } } } }
      await world.as((client) => client.patch(persistentVolumeClaims, 'default', 'c', 'merge', patch))
      await world.pass(1000)
    }
    await ask('2Gi')
    expect(await reported()).toEqual([])
    await ask('3Gi')
    expect(await reported()).toEqual(['Normal ExternalExpanding waiting for an external controller to expand this PVC'])
  })

  it.each([
    ['with a folder in /tmp goes with its claim', { hostPath: { path: '/tmp/data' } }, undefined],
    [
      'with another folder stays, as nobody deletes that',
      { hostPath: { path: '/data' } },
      { phase: 'Failed', message: 'host_path deleter only supports /tmp/.+ but received provided /data' },
    ],
    [
      'of a driver of CSI is left to that driver',
      { hostPath: undefined, csi: { driver: 'example.com', volumeHandle: 'h' } },
      { phase: 'Released' },
    ],
  ])('with the Delete policy: one %s', async (_, source, status) => {
    const world = await new ManagerWorld().boot()
    await world.create(persistentVolumes, volume('v', { persistentVolumeReclaimPolicy: 'Delete', ...source }))
    await world.pass(500)
    await world.create(persistentVolumeClaims, claim())
    await world.pass(1000)
    await world.delete(persistentVolumeClaims, 'c')
    await world.pass(1000)
    const left = await world.get<PersistentVolume>(persistentVolumes, 'v', '')
    if (status) expect(left?.status).toMatchObject(status)
    else expect(left).toBeUndefined()
  })

  describe('with the Recycle policy', () => {
    const recycle = async (spec: Partial<PersistentVolume['spec']>) => {
      const world = await new ManagerWorld().boot()
      await world.create(persistentVolumes, volume('v', { persistentVolumeReclaimPolicy: 'Recycle', ...spec }))
      await world.pass(500)
      await world.create(persistentVolumeClaims, claim())
      await world.pass(1000)
      await world.delete(persistentVolumeClaims, 'c')
      await world.pass(60)
      return world
    }
    const stateOf = async (world: ManagerWorld) => await world.get<PersistentVolume>(persistentVolumes, 'v', '')

    it('are scrubbed by a pod and become available again', async () => {
      const world = await recycle({ hostPath: { path: '/data' }, capacity: { storage: '3Gi' } })
      const pod = await world.get<Pod>(pods, 'recycler-for-v')
      expect(pod?.spec).toMatchObject({
        activeDeadlineSeconds: 90,
        restartPolicy: 'Never',
        containers: [{ name: 'pv-recycler', volumeMounts: [{ name: 'vol', mountPath: '/scrub' }, {}] }],
      })
      expect(pod?.spec.volumes?.[0]).toMatchObject({ name: 'vol', hostPath: { path: '/data' } })
      await world.patch(pods, 'recycler-for-v', { metadata: { labels: { fate: 'succeed' } } })
      await world.as((client) =>
        client.patch(pods, 'default', 'recycler-for-v', 'merge', { status: { phase: 'Succeeded' } }, 'status'),
      )
      await world.pass(1000)
      expect((await stateOf(world))?.status?.phase).toBe('Available')
      expect((await stateOf(world))?.spec.claimRef).toBeUndefined()
      expect(await world.get(pods, 'recycler-for-v')).toBeUndefined()
      expect(await world.events('PersistentVolume')).toContain('Normal VolumeRecycled Volume recycled')
    })

    it('fail when the recycler pod fails, and are retried at the next resync', async () => {
      const world = await recycle({})
      const fail = { status: { phase: 'Failed', message: 'too late' } }
      await world.as((client) => client.patch(pods, 'default', 'recycler-for-v', 'merge', fail, 'status'))
      await world.pass(1000)
      const message = 'Recycle failed: failed to recycle volume: too late'
      expect((await stateOf(world))?.status).toMatchObject({ phase: 'Failed', message })
      expect(await world.get(pods, 'recycler-for-v')).toBeUndefined()
      await world.pass(15_000)
      expect(await world.get(pods, 'recycler-for-v')).toBeDefined()
    })

    it('fail if their type has no recycler', async () => {
      const world = await recycle({ hostPath: undefined, csi: { driver: 'example.com', volumeHandle: 'h' } })
      await world.pass(500)
      const message = 'No recycler plugin found for the volume!'
      expect((await stateOf(world))?.status).toMatchObject({ phase: 'Failed', message })
      await world.pass(40_000)
      const reported = await world.list<Event>(events)
      expect(reported.find(({ reason }) => reason === 'VolumeFailedRecycle')).toMatchObject({ count: 1, message })
    })
  })
})

it('a VolumeAttributesClass is protected while a claim or volume references it', async () => {
  const world = await new ManagerWorld().boot()
  await world.pass(10_000)
  const named = (name: string) =>
    ({ metadata: { name }, driverName: 'disks.example.com', parameters: { speed: name } }) as VolumeAttributesClass
  for (const name of ['used', 'free']) await world.create(volumeAttributesClasses, named(name))
  await world.create(persistentVolumeClaims, claim('c', { volumeAttributesClassName: 'used' }))
  const finalizers = async (name: string) =>
    (await world.get(volumeAttributesClasses, name, ''))?.metadata.finalizers ?? []
  expect(await finalizers('used')).toEqual(['kubernetes.io/vac-protection'])
  for (const name of ['used', 'free']) await world.as((client) => client.delete(volumeAttributesClasses, '', name))
  await world.pass(1000)
  expect(await finalizers('used')).toEqual(['kubernetes.io/vac-protection'])
  expect(await world.get(volumeAttributesClasses, 'free', '')).toBeUndefined()
  await world.delete(persistentVolumeClaims, 'c')
  await world.pass(1000)
  expect(await world.get(volumeAttributesClasses, 'used', '')).toBeUndefined()
})
