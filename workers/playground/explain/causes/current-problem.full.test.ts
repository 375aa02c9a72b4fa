import { expect, it } from 'vitest'
import { TestRun } from '../../saved/testing/test-run.ts'

it('names the missing key or the failed pull that an object waits for', async () => {
  const run = await TestRun.start(1)
  await run.sh(`kubectl create configmap settings --from-literal=color=blue; kubectl create deployment keyed --image=nginx --replicas=0
kubectl set env deployment/keyed --from=configmap/settings; kubectl patch configmap settings -p '{"data":null}'
kubectl scale deployment keyed --replicas=1; kubectl run typo --image=ngnix; kubectl run well --image=nginx; sleep 60`)
  const records = [...(await run.api.viewContext()).recent(70_000)]
  const problemOf = async (name: string) => {
    const last = records.findLast((record) => record.type === 'write' && record.ref.name === name)
    return (await run.api.why(last?.id ?? expect.unreachable(name))).problem?.en
  }
  expect(await problemOf('keyed')).toContain('`color`')
  expect(await problemOf('typo')).toContain('ngnix')
  expect(await problemOf('well')).toBeUndefined()
}, 120_000)
