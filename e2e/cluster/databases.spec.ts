import { readFileSync } from 'node:fs'
import { exec, expect, test, visit } from '../visit.ts'

test('the databases run queries, and a probe does not load SQLite', { tag: '@isolated' }, async ({ page }) => {
  const scripts: string[] = []
  page.on('request', (request) => scripts.push(...(/assets\/.+\.js$/.exec(request.url()) ?? [])))
  const hasSqlite = (): boolean => scripts.some((path) => readFileSync(`dist/${path}`, 'utf8').includes('sqlite3_'))
  await visit(page, { speed: 100 })
  const psql = 'kubectl exec pg -- psql -U postgres -c'
  const start = 'kubectl run pg --image=postgres --env=POSTGRES_PASSWORD=a; kubectl run mongo --image=mongo; sleep 60'
  expect(await exec(page, `${start}; ${psql} 'select 1'`)).toBe(0)
  expect(hasSqlite()).toBe(false)

  const sql = 'create table t (n int); insert into t values (7 * 673); select * from t'
  expect(await exec(page, `${psql} '${sql}' | grep 4711`)).toBe(0)
  expect(hasSqlite()).toBe(true)
  const script = 'db.t.insertOne({n: 6 * 7}); db.t.find()'
  expect(await exec(page, `kubectl exec mongo -- mongosh --eval '${script}' | grep 'n: 42'`)).toBe(0)
})
