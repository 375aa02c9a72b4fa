// Arguments, configuration files, init scripts and network errors of the server images. All tests share one cluster.
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createCluster } from '../../cli/node-sdk.ts'
import { posixQuote } from '../os/shell/syntax/quoting.ts'
import { modelSamples, sampleEnv } from './testing/model-samples.ts'

const cluster = await createCluster({ nodes: 2 })
afterAll(() => cluster.close())

async function sh(script: string): Promise<string> {
  const { stdout, stderr } = await cluster.exec(script)
  return stdout + stderr
}

type Case = {
  readonly image: string
  readonly args?: readonly string[]
  /** By path. */
  readonly files?: Readonly<Record<string, string>>
  /** Commands for the container, with what they print. `$IP` is the pod's address. If absent, the container must fail. */
  readonly checks?: Readonly<Record<string, RegExp>>
  /** Runs the checks in a second container, for an image without a client. */
  readonly hasCurlSidecar?: boolean
  readonly log?: RegExp

  /** What the log has once the checks have run. */
  readonly laterLog?: RegExp
}

const init = '/docker-entrypoint-initdb.d'
const cases: Readonly<Record<string, Case>> = {
  'redis-password': {
    image: 'redis',
    args: ['--requirepass', 'a b', '--port', '6380', '--maxmemory', '1mb', '--save', ''],
    checks: {
      'redis-cli ping': /Connection refused/,
      'redis-cli -p 6380 set a 1': /^NOAUTH/,
      'redis-cli -p 6380 -a wrong get a': /NOAUTH.*AUTH failed: WRONGPASS/s,
      'REDISCLI_AUTH="a b" redis-cli -p 6380 set a 1': /^OK\n$/,
      'printf \'auth "a b"\\nget a\\n\' | redis-cli -p 6380': /^OK\n1\n$/,
      'redis-cli -p 6380 get a': /^NOAUTH/,
      'redis-cli -p 6380 quit': /^OK\n$/,
    },
    log: /The configuration of maxmemory has no effect/,
  },
  'redis-many-settings': {
    image: 'redis',
    args: '--hz 10 --timeout 0 --databases 16 --tcp-backlog 511 --tcp-keepalive 300 --loglevel notice'.split(' '),
    checks: { 'redis-cli ping': /PONG/ },
    log: /tcp-backlog and 2 other settings has no effect.*\n.*are tcp-keepalive, loglevel/,
  },
  'redis-replica': {
    image: 'redis',
    args: ['sh', '-c', 'redis-server --requirepass a & redis-server /etc/r.conf'],
    files: { '/etc/r.conf': '# A replica\nport 6380\nbind 127.0.0.1 -::1\nreplicaof localhost 6379\nmasterauth "a"\n' },
    checks: {
      'redis-cli -a a set k v; sleep 6; redis-cli -p 6380 get k': /^OK\nv\n/,
      'redis-cli -h $IP -p 6380 ping': /Connection refused/,
    },
  },
  'redis-protected': {
    image: 'redis',
    args: ['--protected-mode', 'yes'],
    checks: { 'redis-cli ping': /PONG/, 'redis-cli -h $IP ping': /^DENIED/ },
  },
  'guestbook-leader': {
    image: 'registry.k8s.io/redis:e2e',
    checks: { 'redis-cli -h $IP set a 1': /^OK/, 'redis-server --version': /v=2\.8\.19/ },
  },
  'guestbook-follower': { image: 'gcr.io/google-samples/gb-redis-follower:v2', checks: { 'redis-cli ping': /PONG/ } },
  'redis-bad-value': { image: 'redis', args: ['--appendonly', 'maybe'], log: /argument must be 'yes' or 'no'/ },
  'postgres-port': {
    image: 'postgres',
    args: ['-c', 'port=5433', '--max-connections=5', '-c', 'pg_stat_statements.max=1'],
    checks: {
      pg_isready: /no response/,
      'psql -U postgres -p 5433 -Atc "select \'a,b\', 2"': /^a,b\|2\n$/,
      'psql "host=localhost port=5433 user=postgres" -Atc "select 1"': /^1\n$/,
      'PGPASSWORD=wrong psql -h $IP -p 5433 -U postgres': /password authentication failed/,
    },
    log: /The configuration of max_connections, pg_stat_statements.max has no effect/,
  },
  'postgres-file': {
    image: 'postgres',
    args: ['-c', 'config_file=/etc/p.conf'],
    files: { '/etc/p.conf': "DateStyle = 'iso, mdy'  # a comment\nwork_mem 4MB\n" },
    checks: { 'pg_isready -h localhost': /accepting/, 'psql -h $IP': /Connection refused/ },
  },
  'postgres-typo': {
    image: 'postgres',
    args: ['-c', 'max_conections=5'],
    log: /unrecognized configuration parameter "max_conections"/,
  },
  'postgres-init': {
    image: 'postgres',
    files: {
      [`${init}/1.sh`]: `psql -v ON_ERROR_STOP=1 --username "$POSTGRES_USER" -v pw=secret <<-EOSQL
\tCREATE USER app WITH PASSWORD :'pw';
\tCREATE DATABASE app;
\tGRANT ALL PRIVILEGES ON DATABASE app TO app;
EOSQL
createdb -U postgres other
echo 'CREATE DATABASE other' | psql -U postgres
echo 'CREATE TABLE sourced ()' | "\${psql[@]}"
echo 'host all all all md5' >> "$PGDATA/pg_hba.conf"`,
      [`${init}/2.sql`]: `\\c app
CREATE TABLE items (id int); -- it's a table
CREATE FUNCTION f() RETURNS int AS $$ BEGIN RETURN 1; END; $$ LANGUAGE plpgsql;
COPY items FROM stdin;\n1\n\\.
SELECT 'CREATE DATABASE lazy'\\gexec
\\connect lazy`,
      [`${init}/3.sh`]: 'pg_restore -d app /dump',
      [`${init}/4.sql.xz`]: '',
    },
    checks: {
      'psql postgres://app:secret@$IP/other -Atc "select current_user"': /^app\n$/,
      'psql -U app -c "select * from items"; echo $?': /\(0 rows\)\s+0\n.*COPY items was skipped/s,
      'psql -U app -c "select * from restored"; echo $?': /^1\n.*not supported.*init script's code was skipped/s,
      'psql -U postgres -Atc "select count(*) from sourced"': /^0\n$/,
      'psql -U app lazy -Atc "select current_database()"': /^lazy\n$/,
      'psql -U app -c "selec 1"': /syntax error at or near "selec"/,
    },
    log: /CREATE FUNCTION f has no effect.*COPY items has.*rest of \S+3.sh has.*4.sql.xz has.*pg_hba.conf has/s,
  },
  'postgres-logins': {
    image: 'postgres',
    args: ['-c', 'hba_file=/etc/hba'],
    files: {
      '/etc/hba': `local all all trust
host replication all all trust
host all all 192.0.2.0/24 trust
host all reader all trust
host all all all md5 # not trust`,
      [`${init}/a.sql`]: "CREATE USER reader; DO $$ BEGIN CREATE USER app PASSWORD 'a'; END $$;",
    },
    checks: {
      'psql -h $IP -U reader postgres -Atc "select 1"': /^1\n$/,
      'PGPASSWORD=a psql -h $IP -U app postgres -Atc "select 1"': /^1\n$/,
      'psql -h $IP -U postgres': /no password supplied/,
      'PGPASSWORD=wrong psql -h $IP -U postgres': /password authentication failed/,
      'psql postgres://postgres:%zz@$IP': /password authentication failed/,
      'echo "*:*:*:*:pw" > ~/.pgpass; psql -h $IP -U postgres': /group or world access.*no password supplied/s,
      'echo "*:*:*:other:pw" > ~/.pgpass; chmod 600 ~/.pgpass; psql -h $IP -U postgres': /no password supplied/,
    },
    laterLog: /password check for clients that \/etc\/hba .* has no effect.*login check for accounts .* has no effect/s,
  },
  'mysql-logins': {
    image: 'mysql',
    args: ['--init-file', '/etc/a.sql'],
    files: {
      '/etc/a.sql': "CREATE USER app IDENTIFIED BY 'a';\nGRANT ALL ON *.* TO app;",
      '/root/.my.cnf': '[client]\nuser=app\npassword=a',
    },
    checks: {
      'mysql -Ne "select 1"': /^1\n$/,
      'mysql -pwrong': /Access denied for user 'app'/,
      'mysql -uother': /Access denied for user 'other'/,
      'mysql --no-defaults': /Access denied for user 'root'/,
      'mysql absent': /Unknown database/,
      'mysql --defaults-file=/absent': /Could not open required defaults file/,
    },
    log: /ready for connections/,
  },
  'mongo-loopback': { image: 'mongo:3.6', args: ['sh', '-c', 'mongod'], checks: { 'mongo $IP:27017': /ECONNREFUSED/ } },
  'redis-acl': {
    image: 'redis',
    args: ['--requirepass', 'pw', '--user', 'app', 'on', '>a'],
    checks: { 'redis-cli -a wrong ping': /NOAUTH.*WRONGPASS/s },
    log: /password check for ACL users has no effect/,
  },
  'redis-foreign-address': { image: 'redis', args: ['--bind', '127.0.0.1', '192.0.2.1'], log: /Cannot assign/ },
  'postgres-bad-sql': {
    image: 'postgres',
    files: { [`${init}/a.sql`]: 'CREATE TABEL a (id int);' },
    log: /syntax error at or near "TABEL"/,
  },
  'postgres-bad-script': { image: 'postgres', files: { [`${init}/a.sh`]: 'psql -U nobody' }, log: /"nobody" does not/ },
  'mysql-options': {
    image: 'mysql',
    args: ['--character-set-server=utf8mb4', '--skip-log-bin', '--port', '3307', '--loose-anything=1'],
    files: { '/etc/mysql/conf.d/a.cnf': '[client]\nanything\n[mysqld]\nbind_address = 127.0.0.1\nskip-name-resolve\n' },
    checks: {
      'mysqladmin -ppw ping': /alive/,
      'mysqladmin -ppw -h 127.0.0.1 -P 3307 ping': /alive/,
      'mysql -h $IP -P 3307': /ERROR 2003 .*\(111\)/,
    },
    log: /skip-name-resolve, character-set-server, skip-log-bin, anything has no effect/,
  },
  'mysql-init': {
    image: 'mysql',
    files: {
      [`${init}/a.sql`]: `/*!40101 SET NAMES utf8 */;
DROP DATABASE IF EXISTS app; CREATE DATABASE /*!32312 IF NOT EXISTS*/ \`app\` /*!40100 DEFAULT CHARACTER SET utf8mb4 */; USE app;
CREATE USER 'exporter'@'localhost' IDENTIFIED BY 'e';
CREATE USER 'app'@'%' IDENTIFIED BY 'secret'; CREATE USER 'app'@'localhost' IDENTIFIED BY 'secret';
GRANT ALL ON app.* TO 'app'@'%';
INSERT INTO a VALUES ('it\\'s; fine');
DELIMITER $$
CREATE PROCEDURE p() BEGIN SELECT 1; END$$
DELIMITER ;`,
    },
    checks: {
      'mysql -h $IP -uapp -psecret app -Ne "select database()"': /^app\n/,
      'mysql -uexporter -pe -Ne "select 1"': /^1\n/,
      'mysql -h $IP -uexporter -pe -Ne "select 1"': /Access denied for user 'exporter'@'10\./,
    },
    log: /"SET NAMES utf8" has no effect.*INSERT INTO a has no effect.*CREATE PROCEDURE p has no effect/s,
  },
  'mongo-port': {
    image: 'mongo',
    args: ['--port', '27018', '--replSet', 'rs0'],
    files: {
      [`${init}/a.js`]: `db = db.getSiblingDB('app')\ndb.createUser({\n  user: 'app',\n  pwd: 'secret',\n  roles: []\n})\nrs.initiate()\ndb.a.insertOne({})\nuse admin\ndb.createUser({user: 'ops', pwd: 'secret'})`,
    },
    checks: {
      'mongosh mongodb://app:secret@$IP:27018/app --eval "db.runCommand({ping: 1})"': /ok: 1/,
      'mongosh mongodb://app:secret@$IP:27018/other?authSource=app --eval "db.version()"': /^8/,
      'mongosh --port 27018 -u app -p secret --authenticationDatabase app --eval "db.version()"': /^8/,
      'mongosh mongodb://app:secret@$IP:27018/other --eval "db.version()"': /Authentication failed/,
      'mongosh mongodb://app:secret@$IP:27018 --eval "db.version()"': /Authentication failed/,
      'mongosh mongodb://ops:secret@$IP:27018 --eval "db.version()"': /^8/,
      'mongosh mongodb://ops:secret@$IP:27018/app --eval "db.version()"': /Authentication failed/,
      'mongosh --port 27018 app --eval "db.a.countDocuments()"': /^1\n$/,
      'mongosh --eval 1': /ECONNREFUSED/,
    },
    log: /replSet has no effect.*rs.initiate\(\) has no effect/s,
  },
  'mongo-launchers': {
    image: 'mongo',
    args: ['numactl', '--interleave=all', 'gosu', 'mongodb', 'mongod', '--bind_ip', '0.0.0.0'],
    checks: {
      'mongosh $IP:27017 --eval "db.version()"': /^8/,
      'numactl -i all gosu mongodb id -u': /^999$/m,
      'gosu 12:34 id -g': /^34\n$/,
      'gosu absent id': /unable to find user absent/,
      'gosu mongodb gosu root id': /operation not permitted/,
    },
    log: /The NUMA policy has no effect/,
  },
  'mongo-file': {
    image: 'mongo',
    args: ['-f', '/etc/m.conf'],
    files: { '/etc/m.conf': 'net:\n  port: 27020\n  bindIp: localhost\n' },
    checks: { 'mongosh --port 27020 --eval "db.version()"': /^8/, 'mongosh $IP:27020': /ECONNREFUSED/ },
  },
  'redis-supplied-aof': {
    image: 'redis:6.0',
    args: ['--dir', '/tmp', '--appendonly', 'yes'],
    files: { '/tmp/appendonly.aof': '*3\r\n$3\r\nset\r\n$1\r\nk\r\n$1\r\nv\r\n' },
    checks: { 'redis-cli ping': /PONG/ },
    log: /\/tmp\/appendonly.aof has no effect/,
  },
  'memcached-port': {
    image: 'memcached',
    args: ['-m', '64', '-vv', '--port=11212'],
    hasCurlSidecar: true,

    checks: { 'curl -s localhost:11211; echo $?': /^7/, 'curl -s localhost:11212; echo $?': /^5[26]/ },
    log: /memory-limit, verbose has no effect/,
  },
  'stress-io': {
    image: 'polinux/stress',
    args: ['stress', '--io', '1', '--timeout', '1h'],
    checks: { 'echo up': /up/ },
    log: /--io has no effect/,
  },
  'stress-unit': { image: 'polinux/stress', args: ['stress', '--vm', '1', '--vm-bytes', '1Mi'], log: /suffix: i/ },
  'echo-status': {
    image: 'hashicorp/http-echo',
    args: ['-text=a b', '--listen', ':81', '-status-code=201'],
    checks: {},
    log: /listening on :81/,
  },
  'stress-go': {
    image: 'vish/stress',
    args: ['-cpus', '1', '-mem-alloc-sleep', '1s'],
    checks: {},
    log: /sleep has no.*1 cpu/s,
  },
  'nginx-directives': {
    image: 'nginx',
    files: { '/etc/nginx/conf.d/default.conf': 'server { listen 80; msie_padding off; rewrite a b; return 200 up; }' },
    checks: { 'curl -s localhost': /^up/ },
    log: /"rewrite" directive has no effect/,
  },
}

function podOf(name: string, { image, args, files = {}, hasCurlSidecar }: Case): string {
  const entries = Object.entries(files)
  const env = ['POSTGRES_PASSWORD', 'MYSQL_ROOT_PASSWORD'].map((variable) => ({ name: variable, value: 'pw' }))
  const volumeMounts = entries.map(([mountPath], at) => ({ name: 'files', mountPath, subPath: `f${at}` }))
  const data = Object.fromEntries(entries.map(([, text], at) => [`f${at}`, text]))
  const sidecars = hasCurlSidecar ? [{ name: 'client', image: 'curlimages/curl', command: ['sleep', 'infinity'] }] : []
  const spec = {
    restartPolicy: 'Never',
    containers: [{ name, image, args, env, volumeMounts }, ...sidecars],
    volumes: [{ name: 'files', configMap: { name } }],
  }
  return [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data },
    { apiVersion: 'v1', kind: 'Pod', metadata: { name, labels: { name } }, spec },
  ]
    .map((object) => JSON.stringify(object))
    .join('\n---\n')
}

/** Their real programs do not read their arguments, or the model is a shell, an interpreter or a stand-in. */
const ignoresFlags =
  /^(cassandra|echo-?server|gb-.*|guestbook|hello-.*|hpa-example|kubernetes-bootcamp|nonewprivs|shop|node|python|pause)$/
const flagged = modelSamples
  .filter(({ name }) => !ignoresFlags.test(name))
  .map((sample) => (sample.name === 'stress' ? { ...sample, command: ['stress'] } : sample))
  .filter(({ command }) => command.length > 0 && !/^(\/bin\/)?(ba|z)?sh$/.test(command[0] ?? ''))

beforeAll(async () => {
  const manifest = Object.entries(cases).map(([name, one]) => podOf(name, one))
  const runs = flagged.map(
    ({ name, image, command }) =>
      `kubectl run flag-${name} --restart=Never --image=${image} ${sampleEnv} --command -- ${command.map(posixQuote).join(' ')} --no-such-flag`,
  )
  await sh(`printf %s ${posixQuote(manifest.join('\n---\n'))} | kubectl apply -f -\n${runs.join('\n')}\nsleep 240`)
}, 120_000)

const phaseOf = (name: string) => sh(`kubectl get pod ${name} -o jsonpath={.status.phase}`)

it.each(Object.entries(cases))('%s', async (name, { checks, log = /./, laterLog, hasCurlSidecar }) => {
  const exec = `kubectl exec ${name} -c ${hasCurlSidecar ? 'client' : name}`
  const output = await sh(`kubectl logs ${name}`)
  expect(await phaseOf(name), output).toBe(checks ? 'Running' : 'Failed')
  expect(output).toMatch(log)
  for (const [command, expected] of Object.entries(checks ?? {}))
    expect(await sh(`${exec} -- sh -c ${posixQuote(`IP=$(hostname -i); ${command}`)}`), command).toMatch(expected)
  if (laterLog) expect(await sh(`kubectl logs ${name}`)).toMatch(laterLog)
})

it.each(flagged)('$name does not start with an unknown flag', async ({ name }) => {
  expect(await sh(`kubectl logs flag-${name}`)).toMatch(/no-such-flag|not supported in this simulation/)
  expect(await phaseOf(`flag-${name}`)).toBe('Failed')
})

it('kubernetes-bootcamp serves through its grace period', async () => {
  await sh(`kubectl run bootcamp --image=jocatalin/kubernetes-bootcamp:v2
kubectl wait pod/bootcamp --for=condition=Ready --timeout=2m; kubectl delete pod bootcamp --wait=false; sleep 20`)
  expect(await sh('kubectl get pod bootcamp')).toMatch(/1\/1 +Terminating/)
  expect(await sh('kubectl exec bootcamp -- curl -s localhost:8080')).toContain('Hello Kubernetes bootcamp!')
  expect(await sh('sleep 15; kubectl get pods -o name')).not.toContain('pod/bootcamp')
})

describe('behind a NetworkPolicy', () => {
  let address = ''
  beforeAll(async () => {
    const spec = { podSelector: { matchLabels: { name: 'stress-io' } }, policyTypes: ['Ingress'] }
    const policy = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'deny' }, spec }
    await sh(`echo ${posixQuote(JSON.stringify(policy))} | kubectl apply -f -; sleep 5`)
    address = await sh('kubectl get pod stress-io -o jsonpath={.status.podIP}')
  })

  it.each([
    ['postgres-port', 'psql -h @', /Connection timed out/, 30],
    ['postgres-port', 'psql postgres://@?connect_timeout=4', /timeout expired/, 4],
    ['postgres-port', 'env PGCONNECT_TIMEOUT=2 psql -h @', /timeout expired/, 2],
    ['postgres-port', 'pg_isready -h @', /no response/, 3],
    ['postgres-port', 'pg_isready -t 7 -h @', /no response/, 7],
    ['mysql-init', 'mysql --connect-timeout=2 -h @', /ERROR 2003 .*\(110\)/, 2],
    ['mongo-port', 'mongosh mongodb://@/?serverSelectionTimeoutMS=2000', /timed out after 2000 ms/, 2],
    ['redis-password', 'redis-cli -t 2 -h @ ping', /Connection timed out/, 2],
  ])('%s: %s times out', async (pod, command, message, seconds) => {
    const output = await sh(`a=$(date +%s%3N); kubectl exec ${pod} -- ${command.replace('@', address)} 2>&1 </dev/null
      echo $(( ($(date +%s%3N) - a) / 1000 ))`)
    expect(output).toMatch(message)
    expect(Number(output.trim().split('\n').at(-1))).toBe(seconds)
  })
})
