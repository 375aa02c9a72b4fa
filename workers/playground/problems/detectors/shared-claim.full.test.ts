import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { TestRun } from '../../saved/testing/test-run.ts'
import { claim, findingsAfter, findingsIn, manifest, reproduce, shell, usesClaim } from '../causes/testing/reproduce.ts'

function cronJob(name: string, schedule: string, affinity?: 'podAffinity' | 'podAntiAffinity'): string {
  const term = '{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}'
  return manifest(
    'batch/v1',
    'CronJob',
    name,
    `spec:
  schedule: '${schedule}'
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          affinity: {${affinity ? `${affinity}: {requiredDuringSchedulingIgnoredDuringExecution: [${term}]}` : ''}}
          containers: [{name: app, ${shell('true')}, volumeMounts: [{name: data, mountPath: /data}]}]
          volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]`,
  )
}

it('counts a CronJob among the users of a ReadWriteOnce claim', async () => {
  const run = await TestRun.start(2)
  await run.api.putFile('driver.yaml', readFileSync('public/manifests/csi-driver.yaml', 'base64'))
  await run.sh('kubectl apply -f driver.yaml; sleep 30')
  const web = usesClaim('web', 'data')
  const users = {
    nightly: [web, cronJob('backup', '0 3 * * *')],
    blocked: [web, cronJob('backup', '*/2 * * * *', 'podAntiAffinity')],
    colocated: [web, cronJob('backup', '*/2 * * * *', 'podAffinity')],
    turns: [cronJob('backup', '0 3 * * *'), cronJob('prune', '0 5 * * *')],
  }
  for (const [namespace, documents] of Object.entries(users))
    await reproduce(run, namespace, { documents: [claim('data', 'storageClassName: csi-disk'), ...documents] })
  const found = await findingsAfter(run, 180)
  expect(findingsIn(found, 'nightly')).toMatchObject([{ cause: 'shared-claim', isWarning: true }])
  expect(findingsIn(found, 'blocked')).toMatchObject([
    { cause: 'shared-claim', isWarning: false, symptom: { cause: 'set-up-failed', object: { name: 'backup' } } },
  ])
  expect([...findingsIn(found, 'colocated'), ...findingsIn(found, 'turns')]).toEqual([])
}, 120_000)
