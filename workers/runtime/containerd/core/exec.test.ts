// Exec probes and lifecycle hooks that need something the simulation lacks. All tests share one cluster.
import { afterAll, beforeAll, expect, it } from 'vitest'
import { createCluster } from '#cli/node-sdk.ts'

const reported: string[] = []
const cluster = await createCluster({ nodes: 2, onNoEffect: ({ subject }) => reported.push(subject) })
afterAll(() => cluster.close())

const cases = [
  ['mysql-status', 'mysql', 'probe', 'mysqladmin status -uroot -ppw', true],
  ['postgres-query', 'postgres', 'probe', "psql -U postgres -tAc 'SELECT pg_is_in_recovery()'", true],
  ['mongo-pipe', 'mongo', 'probe', "mongosh --quiet --eval 'db.hello().isWritablePrimary' | grep true", true],
  ['redis-cluster', 'redis', 'probe', 'redis-cli cluster info | grep cluster_state:ok', true],
  ['mongo-hook', 'mongo', 'hook', 'sleep 10; mongosh --eval "rs.initiate()"', true],
  ['mongo-loop', 'mongo', 'hook', 'until mongosh --eval "rs.status()"; do sleep 5; done', true],
  ['wrong-password', 'mysql', 'probe', 'mysqladmin status -uroot -pwrong', false],
  ['wrong-port', 'mongo', 'probe', "mongosh --port 1 --eval 'db.hello()'", false],
  ['no-program', 'redis', 'probe', 'mongosh --eval 1', false],
] as const

beforeAll(async () => {
  const env = ['POSTGRES_PASSWORD', 'MYSQL_ROOT_PASSWORD'].map((name) => ({ name, value: 'pw' }))
  const items = cases.map(([name, image, kind, script]) => {
    const exec = { command: ['sh', '-c', script] }
    const handler =
      kind === 'hook' ? { lifecycle: { postStart: { exec } } } : { livenessProbe: { exec, initialDelaySeconds: 20 } }
    return {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name },
      spec: { containers: [{ name, image, env, ...handler }] },
    }
  })
  await cluster.apply(JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
  await cluster.advance('150s')
}, 240_000)

it.each(cases)('%s', async (name, _image, _kind, _script, passes) => {
  const { stdout } = await cluster.exec(`kubectl get pod ${name} --no-headers; kubectl logs ${name}`)
  expect(stdout).toMatch(passes ? /^\S+ +1\/1 +Running +0 / : /^\S+ +\S+ +\S+ +[1-9]/)
  expect(stdout.match(/The probe or hook .* counts as passed/g) ?? []).toHaveLength(Number(passes))
  expect(reported.includes(`pod default/${name}`)).toBe(passes)
})
