import { expect, it } from 'vitest'
import { TestRun } from '../saved/testing/test-run.ts'
import { describedCluster } from './described-cluster.ts'

it('keeps a ClusterDescription across a checkpoint, until it is deleted', async () => {
  const first = await TestRun.start(1)
  await first.sh(
    String.raw`printf 'apiVersion: wheelhouse/v1\nkind: ClusterDescription\nsecrets: [db]\n' > c.yaml; kubectl apply -f ./c.yaml`,
  )
  const run = await TestRun.restore(await first.api.recording())
  const described = describedCluster(await run.api.viewContext())
  expect(described).toMatchObject({ file: 'c.yaml', value: { secrets: ['db'] } })
  expect(described?.lineOf('secrets')).toBe(3)
  expect(await run.sh('kubectl delete -f c.yaml')).toContain('clusterdescription/cluster deleted')
  expect(describedCluster(await run.api.viewContext())).toBeUndefined()
}, 120_000)
