import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
import { posixQuote } from '../../os/shell/syntax/quoting.ts'
import { TestRun } from '../../playground/saved/testing/test-run.ts'

const servers = {
  postgres: { directory: '/var/lib/postgresql/18/docker', client: 'psql -U postgres -Atqc' },
  mysql: { directory: '/var/lib/mysql', client: 'mysql app -Ne' },
  mongo: { directory: '/data/db', client: 'mongosh -u root -p pw --eval' },
}
type Image = keyof typeof servers
const images = Object.keys(servers) as Image[]
const env = Object.entries({
  POSTGRES_PASSWORD: 'pw',
  MYSQL_ALLOW_EMPTY_PASSWORD: '1',
  MYSQL_DATABASE: 'app',
  MONGO_INITDB_ROOT_USERNAME: 'root',
  MONGO_INITDB_ROOT_PASSWORD: 'pw',
}).map(([name, value]) => ({ name, value }))

const testdata = (file: string): string => readFileSync(new URL(`testdata/${file}`, import.meta.url), 'utf8')

function start(hasVolume: boolean): string {
  const items = images.map((name) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: {
      containers: [
        { name, image: name, env, volumeMounts: hasVolume ? [{ name, mountPath: servers[name].directory }] : [] },
      ],
      volumes: [{ name, hostPath: { path: `/mnt/${name}` } }],
    },
  }))
  const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items })
  return `kubectl delete pods --all; echo '${list}' | kubectl apply -f -; kubectl wait --for=condition=Ready pods --all --timeout=5m; sleep 15`
}

let run: TestRun
const commandOf = (image: Image, text: string): string =>
  `kubectl exec ${image} -- ${servers[image].client} ${posixQuote(text)}`
const query = (image: Image, text: string): Promise<string> => run.sh(commandOf(image, text))

beforeAll(async () => {
  run = await TestRun.start(1)
  await run.sh(start(true))
}, 60_000)

// The README says how the real clients' output is recorded.
it.each([
  ['postgres', 'psql', '-U postgres'],
  ['mysql', 'mysql', '-tf'],
  ['mongo', 'mongosh', '-u root -p pw'],
])('prints what the real client of %s does', async (pod, client, flags) => {
  const script = posixQuote(testdata(`${client}.txt`))
  const output = await run.sh(`printf %s ${script} | kubectl exec -i ${pod} -- sh -c '${client} ${flags} 2>&1'`)
  expect(output).toBe(testdata(`${client}.out`).trim())
})

it('lists databases with their owners, and copies and drops their tables', async () => {
  await run.sh(`kubectl exec postgres -- sh -c 'export PGUSER=postgres; createuser ann; createdb a
    psql a -c "create table t (n int)"; createdb -O ann -T a b; psql -c "drop database a"; createdb a'`)
  const psql = 'kubectl exec postgres -- psql -U postgres'
  expect(await run.sh(`${psql} -Atl`)).toMatch(/^a\|postgres\|UTF8.*\nb\|ann\|/)
  expect(await run.sh(`${psql} a -c '\\dt'`)).toBe('Did not find any tables.')
  expect(await run.sh(`${psql} b -Atc '\\dt'`)).toBe('public|t|table|postgres')
})

it.each([
  ['postgres -- psql -U postgres', ['select (', '1 + 1)', 'as n;'], /postgres\(# .*postgres-# .* 2\s+\(1 row\)/s],
  [
    'mysql -- mysql app',
    ['create table typed', '(n int);', 'select * from typed;'],
    /-> .*Query OK, 0 rows affected.*Empty set/s,
  ],
  [
    'mongo -- mongosh -u root -p',
    ['pw', 'n = [1,', '2]', 'db.a.count() + n[1] * 21'],
    /Enter password: .*\.\.\. .*42/s,
  ],
])('reads statements of several lines at a terminal: %s', async (command, lines, output) => {
  run.output = ''
  await run.api.submit({ type: 'exec', line: `kubectl exec -it ${command}` })
  for (const line of [...lines, 'exit']) {
    await run.api.runUntil(run.frame.headMs + 1000)
    await run.api.submit({ type: 'stdin', text: `${line}\n` })
  }
  await run.api.runUntil(run.frame.headMs + 1000)
  expect(run.output).toMatch(output)
})

it('lists roles with their attributes', async () => {
  await run.sh('kubectl exec postgres -- createuser -U postgres --replication copier')
  await query('postgres', "create user maker createdb password 'superuser'")
  expect(await query('postgres', '\\du')).toContain(
    'copier|Replication\nmaker|Create DB\npostgres|Superuser, Create role, Create DB, Replication, Bypass RLS',
  )
})

it.each<[Image, string[]]>([
  ['postgres', ['global', 'pg_wal', 'postmaster.pid']],
  ['mysql', ['app', 'mysql', 'undo_001']],
  ['mongo', ['journal', 'mongod.lock']],
])('has the real names in the data directory of %s', async (image, names) => {
  const found = (await run.sh(`kubectl exec ${image} -- ls -A ${servers[image].directory}`)).split(/\s+/)
  expect(found).toEqual(expect.arrayContaining(names))
  expect(found).not.toContain('accounts.json')
})

it('does not fail a Job for a table that a stand-in may have left out', async () => {
  const client = `--image=postgres -- psql postgres://postgres:pw@$ip -c 'select * from migrations'`
  await run.sh(`ip=$(kubectl get pod postgres -o jsonpath={.status.podIP})
    kubectl create job seed ${client}; kubectl run once --restart=Never ${client}; sleep 20`)
  expect(await run.sh('kubectl get job/seed pod/once; kubectl logs job/seed')).toMatch(
    /Complete.*Error.*does not exist.*stand-in/s,
  )
})

it('requires a login if MongoDB has a root user', async () => {
  const shell = 'kubectl exec mongo -- mongosh admin --eval'
  expect(await run.sh(`${shell} 'db.a.find()'`)).toContain('MongoServerError: Command find requires authentication')
  expect(await run.sh(`${shell} 'db.auth("root", "pw")' --eval 'db.a.countDocuments()'`)).toBe('0')
})

it.each<[Image, string, string]>([
  ['postgres', 'begin', '"begin"'],
  ['postgres', 'select * from pg_tables', 'the system catalog pg_tables'],
  ['postgres', "select interval '1 day'", 'the SQL after "interval"'],
  ['postgres', 'select 1 union select 2', 'the SQL at "union"'],
  ['postgres', 'create table a (b bytea)', 'the type bytea'],
  ['postgres', 'select n, count(*) from generate_series(1, 2) n', 'neither grouped nor aggregated'],
  ['postgres', 'select count(*) from generate_series(1, 9999999999)', 'more than 12 million steps'],
  ['postgres', `select ${'('.repeat(50)}1${')'.repeat(50)}`, 'nested more than 40 levels deep'],
  ['mysql', 'select user from mysql.user', 'the system database mysql'],
  ['mysql', 'select extract(year from a.b)', 'the SQL at "from"'],
  ['mysql', 'select sleep(1)', 'the function sleep()'],
  ['mongo', 'try { rs.status() } catch {}', 'rs.status()'],
  ['mongo', 'db.a.bulkWrite([])', 'db.a.bulkWrite()'],
  ['mongo', 'for (;;) {}', 'more than 100 million instructions'],
])('names the gap in %s: %s', async (image, text, feature) => {
  expect(await query(image, text)).toContain(`${feature} is not supported in this simulation`)
})

it.each<[Image, string, string]>([
  ['postgres', 'create table a (b int c text)', 'syntax error at or near "c"'],
  ['postgres', 'create table a (b int, c text,)', 'syntax error at or near ")"'],
  ['postgres', 'create table a (b int primary key (b))', 'syntax error at or near "("'],
  ['postgres', 'create table a (b int) insert into a values (1)', 'syntax error at or near "insert"'],
  ['mysql', 'create table a (b int not null c varchar(9))', "near 'c varchar(9))'"],
  ['mysql', 'create table a (b int) create table c (d int)', "near 'create table c (d int)'"],
  ['mysql', 'create table a (b long varchar)', 'not supported'],
  ['mysql', 'create table a (b int zerofill unsigned)', 'not supported'],
])('tells a syntax error from a gap in %s: %s', async (image, text, error) => {
  expect(await query(image, text)).toContain(error)
})

describe('with a table', () => {
  beforeAll(async () => {
    for (const image of ['postgres', 'mysql'] as const)
      await query(image, 'create table v (n int, s text); create user clerk')
    await query('mongo', 'db.v.insertMany([{n: 1, s: "a"}, {n: 2}])')
  })

  it.each<[Image, string, string]>([
    ['postgres', 'select * form v', 'syntax error at or near "form"'],
    ['postgres', 'select 1,', 'syntax error at end of input'],
    ['postgres', 'select a.n from v a join v b', 'syntax error at end of input'],
    ['postgres', 'select a.n from v a cross join v b on true', 'syntax error at or near "on"'],
    ['postgres', 'select 1 from v, v', 'table name "v" specified more than once'],
    ['postgres', "select n from v where n like '3%'", 'operator does not exist: integer ~~'],
    ['postgres', 'select n || n from v', 'operator does not exist: integer || integer'],
    ['postgres', 'select length(n) from v', 'function length(integer) does not exist'],
    ['postgres', 'select max(n > 1) from v', 'function max(boolean) does not exist'],
    ['postgres', 'select n from v where n in ()', 'syntax error at or near ")"'],
    ['postgres', 'select n from v where n is true', 'argument of IS TRUE must be type boolean, not type integer'],
    ['postgres', 'select distinct n from v order by s', 'ORDER BY expressions must appear in select list'],
    ['postgres', "select n from v order by 'n'", 'non-integer constant in ORDER BY'],
    ['postgres', 'insert into v (n, n) values (1, 2)', 'column "n" specified more than once'],
    ['postgres', 'update v set n = 1, n = 2', 'multiple assignments to same column "n"'],
    ['postgres', 'create database spare-parts', 'syntax error at or near "-"'],
    ['postgres', "create user bo with pasword 'a'", 'pasword'],
    ['postgres', 'grant select on v to absent', 'role "absent" does not exist'],
    ['postgres', 'grant select on absent to clerk', 'relation "absent" does not exist'],
    ['postgres', 'grant all on database absent to clerk', 'database "absent" does not exist'],
    ['mysql', 'create database spare-parts', "near '-parts'"],
    ['mysql', 'select 1 from v a left join v b', 'ERROR 1064'],
    ['mysql', "grant all on app.* to clerk identified by 'a'", 'ERROR 1064'],
    ['mysql', 'grant all on app.* to clerk@localhost', 'ERROR 1410'],
    ['mongo', 'db.v.updateOne({}, {$inc: {s: 1}})', 'non-numeric type'],
    ['mongo', 'db.v.updateOne({}, {$push: {s: 1}})', 'array'],
    ['mongo', 'db.v.updateOne({}, {$set: {"n.a": 1}})', "Cannot create field 'a'"],
    ['mongo', 'db.v.find().sort({n: "down"})', 'Invalid sort direction'],
  ])('rejects in %s: %s', async (image, text, error) => {
    const output = await query(image, text)
    expect(output).toContain(error)
    expect(output).toMatch(/exit code 1$/)
  })

  it.each<[Image, string]>([
    ['postgres', "create user cy with encrypted password 'a'"],
    ['postgres', 'grant all privileges on database postgres to clerk'],
    ['postgres', 'grant select, update (n, s) on v to clerk, public'],
    ['postgres', 'revoke all on all tables in schema public from clerk'],
    ['mysql', "grant all privileges on app.* to 'clerk'@'%' with grant option; flush privileges"],
  ])('accepts in %s: %s', async (image, text) => expect(await query(image, text)).toBe(''))

  it('accepts what only resembles a mistake', async () => {
    expect(await query('mysql', "select count(*) from v a join v b where a.n like '3%'")).toBe('0')
    expect(await query('mongo', 'db.v.find().sort({n: "desc"}).next().n')).toBe('2')
  })
})

describe('a row', () => {
  const writes: Record<Image, string> = {
    postgres: 'create table t (n int, at timestamp, id uuid); insert into t values (4711, now(), gen_random_uuid())',
    mysql: 'create table t (n int, at datetime, id text); insert into t values (4711, now(), uuid())',
    mongo: 'db.t.insertOne({n: 4711, at: new Date(), id: Math.random()})',
  }
  const writeAll = images.map((image) => commandOf(image, writes[image])).join('; ')
  const readAll = images.map((one) => commandOf(one, one === 'mongo' ? 'db.t.find()' : 'select * from t')).join('; ')
  let rows = ''

  beforeAll(async () => {
    run = await TestRun.start(1)
    await run.sh(`${start(true)}; ${writeAll}`)
    rows = await run.sh(readAll)
  }, 60_000)

  it('has the virtual time, and the same random values in a replay', async () => {
    expect(rows.match(new RegExp(`4711\\D+${await run.sh('date +%F')}`, 'g'))).toHaveLength(3)
    const replay = await TestRun.open({ ...(await run.api.recording()), checkpoint: undefined })
    expect(await replay.sh(readAll)).toBe(rows)
  })

  it('survives a checkpoint and its pod, but only on a volume', async () => {
    run = await TestRun.restore(await run.api.recording())
    expect(await run.sh(readAll)).toBe(rows)
    await run.sh(start(true))
    expect(await run.sh(readAll)).toBe(rows)
    expect(await run.sh(`${start(false)}; ${writeAll}; ${readAll}`)).toMatch(/(4711.*){3}/s)
    await run.sh(start(false))
    expect(await run.sh(readAll)).toMatch(/relation "t" does not exist.*Table 'app.t' doesn't exist(?!.*4711)/s)
  })
})

it('exits on a syntax error in an init script, even after a skipped statement', async () => {
  const volumeMounts = [{ name: 'a', mountPath: '/docker-entrypoint-initdb.d' }]
  const spec = {
    containers: [{ name: 'a', image: 'postgres', env, volumeMounts }],
    volumes: [{ name: 'a', configMap: { name: 'typo' } }],
  }
  await run.sh(`kubectl create configmap typo --from-literal='a.sql=create table a (b bytea); create table c (d int e int);'
    kubectl run typo --image=postgres --restart=Never --overrides='${JSON.stringify({ spec })}'; sleep 30`)
  expect(await run.sh('kubectl get pod typo; kubectl logs typo')).toMatch(/ Error .*syntax error at or near "e"/s)
})
