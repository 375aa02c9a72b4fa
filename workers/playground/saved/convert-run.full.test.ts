import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { needsConversion } from '#common/recording/earlier-work.ts'
import { currentRelease } from '#common/recording/releases.ts'
import { topologyOf } from '../../cluster/topology.ts'
import type { Recording } from '../../contract/recording.ts'
import { deployment } from '../problems/causes/testing/reproduce.ts'
import { TestRun } from './testing/test-run.ts'

const password = 'env: [{name: POSTGRES_PASSWORD, value: a}]'
const read = (path: string): Recording => JSON.parse(readFileSync(`e2e/released/${path}.recording.json`, 'utf8'))
/** 0.5.0 restarted a MySQL Deployment with a claim, waited for the rollout, and created a ConfigMap. Today that rollout is stuck. */
const link = read('ab1cb6d/runs/mysql-restarted')
const laterWork = 'kubectl get configmap later-work -o name'
const asLink = ({ base: _, checkpoint: __, ...run }: Recording): Recording => run

/** Whether the converter runs when the recording opens. */
async function open(recording: Recording): Promise<{ run: TestRun; isConverted: boolean }> {
  const run = new TestRun()
  let isConverted = false
  run.onFrame = ({ converted }) => (isConverted ||= converted !== undefined)
  await run.start(recording)
  return { run, isConverted }
}

it('restores what an earlier release made of its inputs, once, and continues with the behavior of today', async () => {
  const { run, isConverted } = await open(link)
  expect([run.replayed, isConverted]).toEqual(['restored', true])
  expect(await run.sh(laterWork)).toBe('configmap/later-work')
  expect(await run.sh('kubectl rollout restart deploy/db; kubectl rollout status deploy/db --timeout=40s')).toContain(
    'timed out',
  )
  await run.sh('kubectl create configmap since')
  const continued = await run.api.recording()
  expect(continued.releases).toEqual([
    [0, '0.5.0'],
    [4, currentRelease],
  ])
  expect(await open(continued)).toMatchObject({ run: { replayed: 'same' }, isConverted: false })

  // A link has no checkpoint, so its earlier inputs go to the converter again, and only those.
  const shared = await open(asLink(continued))
  expect(shared).toMatchObject({ run: { replayed: 'restored' }, isConverted: true })
  expect(await shared.run.sh(`${laterWork} since`)).toBe('configmap/later-work\nconfigmap/since')
  expect(shared.run.api.inputs[5]?.result).toBe(1)
})

it('keeps the history of a run that replays to the same state, and never converts it again', async () => {
  const { run, isConverted } = await open(asLink(read('1.2.0/runs/sidecar-and-quota')))
  expect([run.replayed, run.frame.recordedFromMs, isConverted]).toEqual(['equivalent', 0, true])
  const saved = asLink(await run.api.recording())
  expect(needsConversion(saved)).toBe(false)
  expect(needsConversion({ ...saved, inputs: saved.inputs.slice(0, 1) })).toBe(false)
})

it('does not load the converter for a complete checkpoint of the frozen release', async () => {
  expect((await open(read('a2e58a1/runs/load-and-version'))).isConverted).toBe(false)
})

it('reports an earlier run whose inputs give other results in its own release', async () => {
  expect((await TestRun.open({ ...link, releases: [[0, '0.6.0']] })).replayed).toBe('different')
})

it('says that a conversion has failed', async () => {
  const run = new TestRun()
  const broken = { ...link, choices: [null] } as unknown as Recording
  await expect(run.api.start(broken, () => undefined)).rejects.toThrow(/earlier release, and could not be converted: ./)
})

it('finds the data of PostgreSQL 18 at the path that 0.7.0 used, after its image is pulled again', async () => {
  const server = deployment(
    'db',
    `image: postgres:18, ${password}, volumeMounts: [{name: a, mountPath: /var/lib/postgresql/data}]`,
  ).replace(/}}$/, ', volumes: [{name: a, hostPath: {path: /srv/db}}]}}')
  const psql = 'kubectl exec deploy/db -- psql -U postgres -Atc'
  const line = `echo '${server}' | kubectl apply -f -; sleep 40; ${psql} 'create table t (n int); insert into t values (7)'`
  const inputs = [{ type: 'exec', line, atMs: 30_000 }]
  const run = await TestRun.open({
    version: 2,
    seed: 1,
    topology: topologyOf(1),
    inputs,
    untilMs: 90_000,
    releases: [[0, '0.7.0']],
  })
  await run.sh(
    'kubectl scale deploy/db --replicas=0; sleep 40; ssh worker-1 crictl rmi --prune; kubectl scale deploy/db --replicas=1; sleep 60',
  )
  expect(await run.sh(`${psql} 'select n from t'`)).toBe('7')
})

it('finds the data of databases that 0.7.0 kept under a mount of their parent directory', async () => {
  const server = (name: string, fields = ''): string =>
    deployment(
      name,
      `image: postgres:16, ${password}, ${fields} volumeMounts: [{name: a, mountPath: /var/lib/postgresql}]`,
    )
      .replace('name: app', `name: ${name}`)
      .replace(/}}$/, `, volumes: [{name: a, hostPath: {path: /srv/${name}}}]}}`)
  const query = (names: string, sql: string): string =>
    `for name in ${names}; do kubectl exec deploy/$name -- psql -U postgres -Atc '${sql}'; done
ssh worker-1 "nerdctl exec alone psql -U postgres -Atc '${sql}'"`
  const line = `echo '${server('scaled')}' > scaled.yaml; echo '${server('deleted')}' > deleted.yaml
echo '${server('direct', 'command: [postgres],')}' > direct.yaml; kubectl apply -f .
ssh worker-1 nerdctl run -d --name alone -e POSTGRES_PASSWORD=a -v /srv/alone:/var/lib/postgresql postgres:16; sleep 40
${query('deleted direct scaled', 'create table t (n int)')}
ssh worker-1 nerdctl stop alone; kubectl scale deploy scaled direct --replicas=0; kubectl delete -f deleted.yaml`
  const stopped = await TestRun.open({
    version: 2,
    seed: 1,
    topology: topologyOf(1),
    inputs: [{ type: 'exec', line, atMs: 30_000 }],
    untilMs: 160_000,
    releases: [[0, '0.7.0']],
  })
  const continued = await TestRun.restore(await stopped.api.recording())
  await continued.sh(`kubectl scale deploy scaled --replicas=1
ssh worker-1 nerdctl start alone; echo '${server('new')}' | kubectl apply -f -; sleep 30`)
  expect(await continued.sh(query('scaled', 'select count(*) from t'))).toBe('0\n0')
  // These two would fail on a real cluster, and their files stay for a corrected manifest.
  expect(await continued.sh('ssh worker-1 sudo cat /srv/deleted/data/PG_VERSION /srv/direct/data/PG_VERSION')).toBe(
    '16\n16',
  )
  expect(await continued.sh('kubectl exec deploy/new -- pg_isready -q && ssh worker-1 ls /srv/new/data')).toBe('')
}, 120_000)
