// Versions, accounts and data directories of the official images. All tests share one cluster.
import { afterAll, expect, it } from 'vitest'
import { createCluster } from '../../cli/node-sdk.ts'

const cluster = await createCluster({ nodes: 1 })
afterAll(() => cluster.close())

async function sh(script: string): Promise<string> {
  const { stdout, stderr } = await cluster.exec(script)
  return stdout + stderr
}

/** Runs a database whose data directory is a directory of the node. */
function database(name: string, image: string, mountPath: string, path: string, env: Record<string, string>) {
  const container = {
    name,
    image,
    env: Object.entries(env).map(([key, value]) => ({ name: key, value })),
    volumeMounts: [{ name: 'data', mountPath }],
  }
  const spec = { containers: [container], volumes: [{ name: 'data', hostPath: { path, type: 'DirectoryOrCreate' } }] }
  return sh(`kubectl run ${name} --image=${image} --restart=Never --overrides='${JSON.stringify({ spec })}'; sleep 30`)
}

it("has the tag's version, and the user account and tools of the real image", async () => {
  await sh(`kubectl run web --image=nginx:1.16.1; kubectl run cache --image=redis:7.2
    kubectl run os --image=ubuntu:22.04 -- sleep 3600; sleep 30`)
  expect(await sh("kubectl exec web -- sh -c 'printenv NGINX_VERSION; curl -si localhost/none; nginx -v'")).toMatch(
    /^1\.16\.1\n.*Server: nginx\/1\.16\.1.*<center>nginx\/1\.16\.1<.*version: nginx\/1\.16\.1/s,
  )
  expect(
    await sh("kubectl exec cache -- sh -c 'redis-server --version; id -u redis; grep Uid /proc/1/status'"),
  ).toMatch(/^Redis server v=7\.2\..*\n999\nUid:\s+999/)
  expect(await sh("kubectl exec os -- sh -c 'grep VERSION_ID /etc/os-release; command -v ps curl'")).toMatch(
    /^VERSION_ID="22.04"\n\/usr\/bin\/ps\n(?!.*curl)/,
  )
})

it("keeps MySQL's initial password", async () => {
  const start = (password: string) =>
    database('db', 'mysql:8.0', '/var/lib/mysql', '/mnt/mysql', { MYSQL_ROOT_PASSWORD: password })
  const mysql = (password: string, query: string) => sh(`kubectl exec db -- mysql -uroot -p${password} -e '${query}'`)
  await start('first')
  await sh('kubectl delete pod db')
  await start('second')
  expect(await mysql('second', 'select 1')).toContain("ERROR 1045 (28000): Access denied for user 'root'@'localhost'")
  expect(await mysql('first', 'SELECT 1, VERSION()')).toContain('1\tVERSION()\n1\t8.0.46\n')
  expect(await sh("printf 'first\\nselect 7;\\n' | kubectl exec -i db -- mysql -Np")).toContain('7\n')
  expect(await mysql('first', 'select * from users')).toContain('ERROR 1046 (3D000) at line 1: No database selected')
  expect(await sh('kubectl exec db -- mysqladmin ping 2>/dev/null; echo $?')).toBe('0\n')
})

it('checks the password and the data directory of PostgreSQL', async () => {
  const start = (name: string, tag: string, path: string) =>
    database(name, `postgres:${tag}`, '/var/lib/postgresql/data', path, { POSTGRES_PASSWORD: 'right' })
  await start('pg', '16', '/mnt/pg')
  expect(await sh("kubectl exec pg -- psql -U postgres -c 'select 1'")).toBe(
    ' ?column? \n----------\n        1\n(1 row)\n\n',
  )
  await sh('kubectl expose pod pg --port=5432; sleep 3')
  const remote = (password: string) =>
    sh(
      `kubectl run ${password} --image=postgres:16 --restart=Never -qi -- psql postgres://postgres:${password}@pg -tAc 'select 2' </dev/null`,
    )
  expect(await remote('wrong')).toContain('password authentication failed for user "postgres"')
  expect(await remote('right')).toMatch(/^2\n/)
  await start('newer', '17', '/mnt/pg')
  expect(await sh('kubectl logs newer')).toContain('initialized by PostgreSQL version 16')
  await sh('ssh worker-1 mkdir -p /mnt/disk/lost+found')
  await start('disk', '16', '/mnt/disk')
  expect(await sh('kubectl logs disk')).toContain('exists but is not empty')
})

it('responds to a MongoDB ping', async () => {
  await database('mongo', 'mongo:7', '/data/db', '/mnt/mongo', {
    MONGO_INITDB_ROOT_USERNAME: 'a',
    MONGO_INITDB_ROOT_PASSWORD: 'b',
  })
  const ping = (password: string) =>
    sh(`kubectl exec mongo -- mongosh -u a -p ${password} --eval "db.adminCommand('ping')"`)
  expect(await ping('b')).toBe('{ ok: 1 }\n')
  expect(await ping('c')).toContain('Authentication failed')
})
