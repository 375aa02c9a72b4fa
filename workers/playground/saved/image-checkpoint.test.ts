// The property of checkpoint.property.test.ts for every image model: a restored run responds as the original does.
import { beforeAll, expect, it } from 'vitest'
import { modelSamples, sampleEnv } from '../../images/testing/model-samples.ts'
import { TestRun } from './testing/test-run.ts'

/** `run` follows `kubectl run NAME`. `act` changes what the program has in memory, and `query` shows it. `@` is the pod's IP. */
type State = { readonly run?: string; readonly act?: string; readonly query: string; readonly shows: RegExp }

const agnhost = '--image=registry.k8s.io/e2e-test-images/agnhost:2.53 --'
const curl = 'kubectl exec client -- curl -s'

const states: Readonly<Record<string, State>> = {
  // First, because the ring is rebuilt after a while in any case.
  cassandra: { query: 'kubectl exec cassandra -- nodetool status', shows: /UN / },
  shop: { query: `${curl} @:8080`, shows: /^shop 2 on shop$/ },
  broken: {
    run: '--image=example/shop:1',
    act: `${curl} -X POST @:8080/break`,
    query: `${curl} @:8080/healthz`,
    shows: /^unhealthy$/,
  },
  starting: {
    run: '--image=example/shop:1 --env=START_DELAY_SECONDS=9999',
    query: `${curl} @:8080; echo $?`,
    shows: /7$/,
  },
  'kubernetes-bootcamp': {
    act: `${curl} @:8080`,
    query: `${curl} @:8080 >/dev/null; kubectl logs kubernetes-bootcamp --tail=1 | cut -d'|' -f2`,
    shows: /Total Requests: 2/,
  },
  memcached: {
    act: 'kubectl exec client -- sh -c \'printf "set k 0 0 1\\r\\nv\\r\\n" | nc @ 11211\'',
    query: "kubectl exec client -- sh -c 'echo get k | nc @ 11211'",
    shows: /^VALUE k 0 1\r\nv\r\nEND/,
  },
  redis: {
    act: 'kubectl exec redis -- redis-cli config set requirepass new',
    query: 'kubectl exec redis -- redis-cli ping',
    shows: /^NOAUTH/,
  },
  postgres: {
    act: `kubectl exec postgres -- sh -c 'createdb -U postgres app; echo port=1234 >> $PGDATA/postgresql.conf'`,
    query: `kubectl exec postgres -- psql -U postgres app -Atc 'select current_database()'`,
    shows: /^app$/,
  },
  mysql: {
    act: `kubectl exec mysql -- sh -c 'printf "[mysqld]\\nnonsense\\n" > /etc/my.cnf'`,
    query: 'kubectl exec mysql -- env MYSQL_PWD=pw mysqladmin ping',
    shows: /alive/,
  },
  registry: {
    act: 'kubectl exec registry -- rm /etc/docker/registry/config.yml',
    query: `${curl} @:5000/v2/_catalog`,
    shows: /repositories/,
  },
  liveness: { run: `${agnhost} liveness`, query: `${curl} @:8080/healthz | cut -c1-5`, shows: /^error$/ },
  nettest: {
    run: `${agnhost} nettest`,
    act: `${curl} -d '{"source":"a"}' @:8080/write`,
    query: `${curl} @:8080/read`,
    shows: /"a":1/,
  },
  store: {
    run: `${agnhost} guestbook`,
    act: `${curl} '@/set?key=a&value=kept'`,
    query: `${curl} '@/get?key=a'`,
    shows: /kept/,
  },
  grpc: {
    run: `${agnhost} grpc-health-checking`,
    act: `${curl} @:8080/make-not-serving`,
    query: `${curl} @:5000`,
    shows: /^NOT_SERVING$/,
  },
  lines: {
    run: `${agnhost} logs-generator -t 1000 -d 1000s`,
    query: `sleep 8; kubectl logs lines --tail=1 | awk '{ print ($5 > 100 ? "continued" : $0) }'`,
    shows: /^continued$/,
  },
}

const withAddress = (name: string, command: string): string =>
  `ip=$(kubectl get pod ${name} -o jsonpath={.status.podIP}); eval "$(sed "s/@/$ip/g" <<'EOF'\n${command}\nEOF\n)"`

/** The open ports, before anything has had time to start again. */
const portScan = `kubectl exec client -- sh -c 'for to; do nc -z -w1 \${to%:*} \${to#*:} && echo $to; done' sh`
const statusQuery =
  'kubectl get pods -o custom-columns=N:.metadata.name,IP:.status.podIP,P:.status.phase,R:..restartCount,OK:..ready'

let original: TestRun
let restored: TestRun
let places: string[] = []

beforeAll(async () => {
  original = await TestRun.start(2)
  const extra = Object.entries(states).flatMap(([name, { run }]) => (run ? `${name} ${run}` : []))
  const pods = [...modelSamples.map(({ name, image }) => `${name} --image=${image} ${sampleEnv}`), ...extra]
  await original.sh(`${pods.map((pod) => `kubectl run --restart=Never ${pod}`).join('\n')}
    kubectl run client --image=nicolaka/netshoot -- sleep 99999; sleep 400; kubectl expose pod shop --port=8080
    kubectl run timed --restart=Never --image=polinux/stress -- stress --cpu 1 --timeout 2m
    kubectl run pi --restart=Never --image=perl -- perl -Mbignum=bpi -wle 'print bpi(11000)'; sleep 60`)
  for (const [name, { act }] of Object.entries(states)) if (act) await original.sh(withAddress(name, act))
  const addresses = await original.sh(
    'kubectl get pods --no-headers -o custom-columns=N:.metadata.name,IP:.status.podIP',
  )
  places = modelSamples.flatMap(({ name, ports }) =>
    ports.map((port) => `${new RegExp(`^${name} +(\\S+)`, 'm').exec(addresses)?.[1]}:${port}`),
  )
  await original.api.chaos({ type: 'traffic', target: 'service/default/shop', perSecond: 10 })
  await original.sh('sleep 3')
  restored = await TestRun.restore(await original.api.recording())
  await original.sh('sleep 5')
}, 240_000)

async function expectSame(query: string): Promise<string> {
  const expected = await original.sh(query)
  expect(await restored.sh(query), query).toBe(expected)
  return expected
}

it('keeps every port open', async () => {
  expect(restored.replayed).toBe('restored')
  expect((await expectSame(`${portScan} ${places.join(' ')}`)).split('\n').length).toBeGreaterThan(20)
})

it.each(Object.entries(states))('keeps the state of %s', async (name, { query, shows }) => {
  expect(await expectSame(withAddress(name, query))).toMatch(shows)
})

it('ends timed work when the original does, and restarts nothing', async () => {
  const query = `sleep 70; kubectl get pod timed pi --no-headers -o custom-columns=P:.status.phase`
  expect(await expectSame(query)).toMatch(/^Succeeded\s+Succeeded$/)
  expect(await expectSame(statusQuery)).not.toContain('Pending')
})

it.each(modelSamples)('logs nothing twice in $name', async ({ name }) => {
  await expectSame(`kubectl logs ${name} | wc -l`)
})

it('fails no request of the traffic', () => {
  const totals = restored.api.trafficFlows.at(-1)?.totalsAt(restored.frame.headMs)
  expect(totals?.succeeded).toBeGreaterThan(500)
  expect(totals?.failed).toBe(0)
})
