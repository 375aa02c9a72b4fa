import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#workers/apimachinery/object.ts'
import type { ControllerRevision, StatefulSet } from '#workers/apis/apps/types.ts'
import type { PersistentVolumeClaim, Pod } from '#workers/apis/core/types.ts'
import { controllerRevisions, persistentVolumeClaims, pods, statefulSets } from '#workers/apis/resources.ts'
import { ManagerWorld } from '../../testing/manager-world.ts'

const database = (spec: Partial<StatefulSet['spec']> = {}): StatefulSet => ({
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: 'db' },
  spec: {
    replicas: 3,
    serviceName: 'db',
    selector: { matchLabels: { app: 'db' } },
    template: {
      metadata: { labels: { app: 'db' } },
      spec: { terminationGracePeriodSeconds: 1, containers: [{ name: 'c', image: 'pg:1' }] },
    },
    ...spec,
  },
})

/** As written in a StatefulSet, without the fields that the API adds to claims. */
const dataClaim = {
  metadata: { name: 'data' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
} as unknown as PersistentVolumeClaim

const image = (name: string) => ({ spec: { template: { spec: { containers: [{ name: 'c', image: name }] } } } })

/** `created db-0` and `deleted db-2`, in order. */
const podStory = (world: ManagerWorld, fromMs = 0) =>
  world.changes
    .filter(({ object, verb, atMs }) => object.kind === 'Pod' && verb !== 'modified' && atMs >= fromMs)
    .map(({ object, verb }) => `${verb} ${object.metadata.name}`)

describe('a StatefulSet', () => {
  it('starts its pods in order, each after the previous one is ready', async () => {
    const world = await new ManagerWorld({ startMs: 1000 }).boot()
    await world.create(statefulSets, database())
    await world.pass(500)
    expect((await world.list<Pod>(pods)).map(({ metadata }) => metadata.name)).toEqual(['db-0'])
    await world.pass(6000)
    const [first, , last] = await world.list<Pod>(pods)
    expect(podStory(world)).toEqual(['created db-0', 'created db-1', 'created db-2'])
    expect(first?.metadata.generateName).toBe('db-')
    expect(first?.metadata.labels).toEqual({
      app: 'db',
      'apps.kubernetes.io/pod-index': '0',
      'controller-revision-hash': 'db-5f58c47dc8',
      'statefulset.kubernetes.io/pod-name': 'db-0',
    })
    expect(last?.spec).toMatchObject({ hostname: 'db-2', subdomain: 'db' })
    const set = await world.get<StatefulSet>(statefulSets, 'db')
    expect(set?.status).toEqual({
      observedGeneration: 1,
      replicas: 3,
      readyReplicas: 3,
      currentReplicas: 3,
      updatedReplicas: 3,
      currentRevision: 'db-5f58c47dc8',
      updateRevision: 'db-5f58c47dc8',
      collisionCount: 0,
      availableReplicas: 3,
    })
    expect((await world.events('StatefulSet'))[0]).toBe(
      'Normal SuccessfulCreate Create Pod db-0 in StatefulSet db successful',
    )
  })

  it('matches the recorded states with parallel pods and a partitioned rollout', async () => {
    const world = await new ManagerWorld().boot()
    const updateStrategy = { rollingUpdate: { partition: 2 } }
    await world.create(statefulSets, database({ podManagementPolicy: 'Parallel', updateStrategy }))
    await world.pass(3000)
    expect(podStory(world)).toEqual(['created db-0', 'created db-1', 'created db-2'])
    const fromMs = world.nowMs
    await world.patch(statefulSets, 'db', image('pg:2'))
    await world.pass(5000)
    expect(podStory(world, fromMs)).toEqual(['deleted db-2', 'created db-2'])
    const revisions = await world.list<ControllerRevision>(controllerRevisions)
    expect(revisions.map(({ metadata, revision }) => [metadata.name, revision])).toEqual([
      ['db-5f58c47dc8', 1],
      ['db-fd9f768b5', 2],
    ])
    expect(world.statuses('StatefulSet', 'db', fromMs).at(1)).toMatchObject({
      observedGeneration: 2,
      replicas: 3,
      currentReplicas: 2,
      currentRevision: 'db-5f58c47dc8',
      updateRevision: 'db-fd9f768b5',
    })
    expect((await world.get<StatefulSet>(statefulSets, 'db'))?.status).toMatchObject({
      replicas: 3,
      readyReplicas: 3,
      currentReplicas: 2,
      updatedReplicas: 1,
      currentRevision: 'db-5f58c47dc8',
    })
  })

  it('rolls out from the last pod to the first, and rolls back to an earlier revision', async () => {
    const world = await new ManagerWorld().boot()
    await world.create(statefulSets, database())
    await world.pass(4000)
    const fromMs = world.nowMs
    await world.patch(statefulSets, 'db', image('pg:2'))
    await world.pass(10_000)
    expect(podStory(world, fromMs)).toEqual([
      'deleted db-2',
      'created db-2',
      'deleted db-1',
      'created db-1',
      'deleted db-0',
      'created db-0',
    ])
    await world.patch(statefulSets, 'db', image('pg:1'))
    await world.pass(10_000)
    const revisions = await world.list<ControllerRevision>(controllerRevisions)
    expect(revisions.map(({ metadata, revision }) => [metadata.name, revision])).toEqual([
      ['db-5f58c47dc8', 3],
      ['db-fd9f768b5', 2],
    ])
    const set = await world.get<StatefulSet>(statefulSets, 'db')
    expect(set?.status).toMatchObject({ currentRevision: 'db-5f58c47dc8', updatedReplicas: 3, readyReplicas: 3 })
  })

  it('makes the new revision current only when all its pods exist and are updated', async () => {
    const world = await new ManagerWorld().boot()
    await world.create(statefulSets, database({ replicas: 2 }))
    await world.pass(4000)
    const fromMs = world.nowMs
    await world.patch(statefulSets, 'db', image('pg:2'))
    await world.pass(5000)
    const counts = world.statuses('StatefulSet', 'db', fromMs) as NonNullable<StatefulSet['status']>[]
    const [old, now] = ['db-5f58c47dc8', 'db-fd9f768b5']
    expect(
      counts.map(({ replicas, currentReplicas = 0, updatedReplicas = 0, readyReplicas = 0, currentRevision }) =>
        [replicas, currentReplicas, updatedReplicas, readyReplicas, currentRevision].join(' '),
      ),
    ).toEqual([
      `2 2 2 2 ${old}`,
      `2 1 0 2 ${old}`,
      // db-1 is deleted, and is recreated at the new revision.
      `1 1 0 1 ${old}`,
      `2 1 1 1 ${old}`,
      `2 0 1 2 ${old}`,
      // db-0 is deleted: the only pod is updated and ready, but the rollout is not complete.
      `1 0 1 1 ${old}`,
      `2 0 2 1 ${old}`,
      `2 2 2 2 ${now}`,
    ])
  })

  it.each([
    ['Parallel', undefined, ['db-2']],
    ['Parallel', 3, ['db-0', 'db-1', 'db-2']],
    // A percentage is rounded down, but to no fewer than one pod.
    ['OrderedReady', '70%', ['db-1', 'db-2']],
    ['OrderedReady', '1%', ['db-2']],
  ] as const)('replaces %s pods within maxUnavailable %s', async (podManagementPolicy, maxUnavailable, first) => {
    const world = await new ManagerWorld({ startMs: 1000 }).boot()
    const updateStrategy = { rollingUpdate: { maxUnavailable } }
    await world.create(statefulSets, database({ podManagementPolicy, updateStrategy }))
    await world.pass(6000)
    const old = await world.list<Pod>(pods)
    await world.patch(statefulSets, 'db', image('pg:2'))
    await world.pass(500)
    const kept = (await world.list<Pod>(pods)).flatMap(({ metadata }) =>
      metadata.deletionTimestamp ? [] : [metadata.uid],
    )
    expect(old.filter(({ metadata }) => !kept.includes(metadata.uid)).map(({ metadata }) => metadata.name)).toEqual(
      first,
    )
    await world.pass(15_000)
    expect((await world.get<StatefulSet>(statefulSets, 'db'))?.status).toMatchObject({
      updatedReplicas: 3,
      readyReplicas: 3,
    })
  })

  it('scales down from the highest ordinal, and replaces a pod under its old name', async () => {
    const world = await new ManagerWorld().boot()
    await world.create(statefulSets, database())
    await world.pass(4000)
    const fromMs = world.nowMs
    await world.patch(statefulSets, 'db', { spec: { replicas: 1 } })
    await world.pass(4000)
    expect(podStory(world, fromMs)).toEqual(['deleted db-2', 'deleted db-1'])
    await world.delete(pods, 'db-0')
    await world.pass(3000)
    expect(podStory(world, fromMs).slice(2)).toEqual(['deleted db-0', 'created db-0'])
  })

  it('gives every pod claims of its own that outlive it', async () => {
    const world = await new ManagerWorld().boot()
    await world.create(statefulSets, database({ replicas: 2, volumeClaimTemplates: [dataClaim] }) as KubeObject)
    await world.pass(4000)
    const claims = () => world.list<PersistentVolumeClaim>(persistentVolumeClaims)
    expect((await claims()).map(({ metadata }) => [metadata.name, metadata.labels])).toEqual([
      ['data-db-0', { app: 'db' }],
      ['data-db-1', { app: 'db' }],
    ])
    const pod = await world.get<Pod>(pods, 'db-1')
    expect(pod?.spec.volumes?.[0]).toEqual({ name: 'data', persistentVolumeClaim: { claimName: 'data-db-1' } })
    await world.patch(statefulSets, 'db', { spec: { replicas: 0 } })
    await world.pass(5000)
    expect((await claims()).length).toBe(2)
  })

  it('deletes claims according to its retention policy', async () => {
    const world = await new ManagerWorld().boot()
    const persistentVolumeClaimRetentionPolicy = { whenDeleted: 'Delete', whenScaled: 'Delete' }
    const set = database({ replicas: 2, volumeClaimTemplates: [dataClaim], persistentVolumeClaimRetentionPolicy })
    await world.create(statefulSets, set)
    await world.pass(5000)
    const owners = async () =>
      (await world.list<PersistentVolumeClaim>(persistentVolumeClaims)).map(({ metadata }) =>
        metadata.ownerReferences?.filter(({ controller }) => controller).map(({ kind, name }) => `${kind}/${name}`),
      )
    expect(await owners()).toEqual([['StatefulSet/db'], ['StatefulSet/db']])
    await world.patch(statefulSets, 'db', { spec: { replicas: 1 } })
    await world.pass(5000)
    expect(await owners()).toEqual([['StatefulSet/db']])
  })

  it('delays a pod whose claim is terminating, reports it, and counts the existing pods', async () => {
    const world = await new ManagerWorld().boot()
    await world.create(statefulSets, database({ replicas: 2, volumeClaimTemplates: [dataClaim] }) as KubeObject)
    await world.pass(4000)
    await world.patch(persistentVolumeClaims, 'data-db-1', { metadata: { finalizers: ['example.com/slow'] } })
    await world.delete(persistentVolumeClaims, 'data-db-1')
    await world.delete(pods, 'db-1')
    await world.pass(4000)
    expect(await world.events('StatefulSet')).toContain(
      'Warning FailedCreate Create Pod db-1 in StatefulSet db failed error: pvc data-db-1 is being deleted',
    )
    expect((await world.get<StatefulSet>(statefulSets, 'db'))?.status).toMatchObject({ replicas: 1, readyReplicas: 1 })
    await world.patch(persistentVolumeClaims, 'data-db-1', { metadata: { finalizers: null } })
    await world.pass(10_000)
    expect((await world.list<Pod>(pods)).map(({ metadata }) => metadata.name)).toEqual(['db-0', 'db-1'])
  })
})
