import { expect, test } from 'vitest'
import type { ObjectView } from '#workers/contract/views.ts'
import { bottom } from '../geometry.ts'
import { workloadRows } from './workload-rows.ts'

const card = { x: 0, y: 0, width: 210, height: 360, scale: 1, isBelow: false }

/** A Deployment with one ReplicaSet per count, the oldest first. */
function deployment(name: string, counts: readonly number[], namespace = 'default') {
  const common = { name, namespace, root: name }
  return [
    { ...common, uid: name, kind: 'Deployment', revision: String(counts.length - 1) },
    ...counts.map((count, index) => ({
      ...common,
      uid: `${name}-${index}`,
      kind: 'ReplicaSet',
      owner: name,
      revision: String(index),
      replicas: { desired: count, current: count, ready: count },
    })),
  ] as ObjectView[]
}

function panelOf(all: readonly ObjectView[], focus: readonly string[] = [], height = card.height) {
  const uids = (kind: string) => all.filter((object) => object.kind === kind).map(({ uid }) => uid)
  const byPlural = new Map([
    ['deployments', uids('Deployment')],
    ['replicasets', uids('ReplicaSet')],
  ])
  const objects = new Map(all.map((object) => [object.uid, object]))
  return workloadRows({ ...card, height }, { holds: new Map(), holdOf: new Map(), byPlural, objects }, false, focus)
}

test('a rollout shows both active ReplicaSets, without empty revisions and system workloads', () => {
  const { rows } = panelOf([...deployment('coredns', [2], 'kube-system'), ...deployment('web', [0, 2, 1])])
  expect(rows.map(({ type, uid }) => `${type} ${uid}`)).toEqual([
    'owner web',
    'owner web-1',
    'pods web-1',
    'owner web-2',
    'pods web-2',
  ])
})

test('among many workloads the focused one is expanded, and those that do not fit are counted', () => {
  const { rows, box, hiddenCount } = panelOf(Array.from({ length: 50 }, (_, i) => deployment(`app${i}`, [1])).flat(), [
    'app30',
  ])
  expect(rows.filter(({ type }) => type === 'pods').map(({ uid }) => uid)).toEqual(['app30-0'])
  expect(rows.filter(({ parentY }) => parentY === undefined).length + hiddenCount).toBe(50)
  expect(Math.max(...rows.map((row) => bottom(row.box)))).toBeLessThanOrEqual(box.height)
})

test('a low card drops other workloads and the rows of pods before a ReplicaSet of the rollout', () => {
  const all = [...deployment('web', [1, 2, 1]), ...deployment('other', [1])]
  const { rows, hiddenCount } = panelOf(all, ['web', 'web-0'], 126)
  expect([rows.map(({ uid }) => uid), hiddenCount]).toEqual([['web', 'web-0', 'web-2'], 1])
})
