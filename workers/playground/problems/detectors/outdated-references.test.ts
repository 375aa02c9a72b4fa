import { expect, it } from 'vitest'
import { TestRun } from '../../saved/testing/test-run.ts'

const fromKey = (key: string) => `env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: ${key}}}}]}]`
const fromVolume = (name: string) =>
  `volumeMounts: [{name: v, mountPath: /v}]}], volumes: [{name: v, secret: {secretName: ${name}}}]`

it.each([
  ['key', fromKey('pasword'), fromKey('password')],
  ['Secret', fromVolume('dbb'), fromVolume('db')],
])("says to delete a StatefulSet's pod that still waits for a %s that was corrected", async (_, wrong, right) => {
  const run = await TestRun.start(1)
  const apply = (rest: string) =>
    run.sh(`echo '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}},
template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: nginx, ${rest}}}}}' > db.yaml
kubectl apply -f db.yaml; sleep 40`)
  const advice = async () => (await run.api.problems()).map((problem) => problem.advice?.en ?? '')
  await run.sh('kubectl create secret generic db --from-literal=password=x')
  await apply(wrong)
  expect(await advice()).toEqual([expect.not.stringContaining('db-0')])
  await apply(right)
  expect(await advice()).toEqual([expect.stringContaining('db-0')])
  await run.sh('kubectl delete pod db-0; sleep 30')
  expect(await advice()).toEqual([])
})
