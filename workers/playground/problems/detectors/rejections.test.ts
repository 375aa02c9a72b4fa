import { expect, it } from 'vitest'
import { TestRun } from '../../saved/testing/test-run.ts'

it('ends the rejection of a bad name once the object is created under another', async () => {
  const run = await TestRun.start(1)
  const send = (file: string, kind: string, name: string, verb = 'apply') =>
    `printf 'apiVersion: v1\\nkind: ${kind}\\nmetadata:\\n  name: ${name}\\n' > ${file}; kubectl ${verb} -f ${file}; `
  const causesAfter = async (line: string) => {
    await run.sh(`${line}sleep 30`)
    return (await run.api.problems()).map(({ cause }) => cause)
  }
  // Files that are sent together are parts of an application, however alike they are.
  expect(await causesAfter(send('a.yaml', 'Namespace', 'BAD_NAME') + send('b.yaml', 'Namespace', 'b'))).toEqual([
    'rejected',
  ])
  expect(await causesAfter(send('c.yaml', 'ConfigMap', 'c'))).toEqual(['rejected'])
  expect(await causesAfter(send('d.yaml', 'Namespace', 'good-name', 'create'))).toEqual([])
})

it('applies a kustomization again with -k, which also ends the rejection of its file', async () => {
  const run = await TestRun.start(1)
  await run.sh(`mkdir k8s
echo '{apiVersion: kustomize.config.k8s.io/v1beta1, kind: Kustomization, resources: [a.yaml]}' > k8s/kustomization.yaml
echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: shop}}' > k8s/a.yaml
kubectl apply -f k8s/kustomization.yaml; sleep 5`)
  expect((await run.api.problems()).map(({ cause }) => cause)).toEqual(['kustomization'])
  await run.sh('kubectl apply -k k8s/; sleep 5')
  const problems = await run.api.problems()
  expect(problems.map(({ standIn }) => standIn)).toEqual([expect.stringMatching(/ && kubectl apply -k k8s\/$/)])
  expect(problems[0]?.source).toBeUndefined()
  await run.sh(`${problems[0]?.standIn}; sleep 5`)
  expect(await run.api.problems()).toEqual([])
  await run.sh(`echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: NOT_LISTED}}' > k8s/b.yaml
kubectl apply -f k8s/b.yaml; sleep 5; kubectl apply -k k8s; sleep 5`)
  expect((await run.api.problems()).map(({ cause }) => cause)).toEqual(['rejected'])
})
