// The charts of data stores keep their data when a pod is replaced, as Bitnami's do.
import { beforeAll, expect, it } from 'vitest'
import { TestRun } from '../playground/saved/testing/test-run.ts'
import { topologyOf } from './topology.ts'

const charts = 'oci://registry-1.docker.io/bitnamicharts'
let run: TestRun
beforeAll(async () => {
  run = await TestRun.start(1)
}, 120_000)

async function valueAfterDeletion(pod: string, on = run): Promise<string> {
  await on.sh(`sleep 60; kubectl exec ${pod} -- redis-cli set a kept; sleep 2; kubectl delete pod ${pod}; sleep 40`)
  return on.sh(`kubectl exec ${pod} -- redis-cli get a`)
}

it('gives Redis a claim, unless persistence is off', async () => {
  await run.sh(`helm install a ${charts}/redis --set auth.enabled=false; helm upgrade a ${charts}/redis --reuse-values
helm install b ${charts}/redis --set auth.enabled=false,master.persistence.enabled=false`)
  expect(await valueAfterDeletion('a-redis-master-0')).toBe('kept')
  expect(await valueAfterDeletion('b-redis-master-0')).toBe('')
  expect(await run.sh('kubectl get pvc --no-headers')).toMatch(/^redis-data-a-redis-master-0 +Bound +\S+ +8Gi[^\n]*$/)
})

it('opens and upgrades the releases of 1.3, which have no volume', async () => {
  const install = `helm install reused ${charts}/redis --set auth.password=tide; helm install set ${charts}/redis --set auth.enabled=false`
  const reused = 'kubectl exec reused-redis-master-0 -- redis-cli --no-auth-warning -a tide'
  // The converter runs these inputs on the engine of 1.3.0.
  const old = await TestRun.open({
    version: 2,
    seed: 1,
    topology: topologyOf(1),
    releases: [[0, '1.3.0']],
    inputs: [{ type: 'exec', atMs: 60_000, line: `${install}; sleep 40; ${reused} set old kept` }],
    untilMs: 120_000,
  })
  expect(await old.sh(`kubectl get sts -o yaml | grep -c redis-data; sleep 20; ${reused} get old`)).toBe('0\nkept')
  for (const revision of [2, 3])
    for (const release of ['reused --reuse-values', 'set --set=auth.enabled=false'])
      expect(await old.sh(`helm upgrade ${release} ${charts}/redis`)).toContain(`REVISION: ${revision}`)
  expect(await valueAfterDeletion('set-redis-master-0', old)).toBe('kept')
  expect(await old.sh(`${reused} set new kept; sleep 2; kubectl delete pod reused-redis-master-0; sleep 40`)).toMatch(
    /^OK/,
  )
  expect(await old.sh(`${reused} get new`)).toBe('kept')
}, 120_000)

it.each([
  [`${charts}/nginx`, 'tmp'],
  [`${charts}/mysql`, 'tmp'],
  [`${charts}/mongodb --set auth.username=a,auth.database=b`, 'tmp'],
  ['podinfo --repo https://stefanprodan.github.io/podinfo', 'data'],
  ['metrics-server --repo https://kubernetes-sigs.github.io/metrics-server', 'tmp'],
  ['traefik --repo https://traefik.github.io/charts', 'data tmp'],
  ['argo-cd --repo https://argoproj.github.io/argo-helm --set crds.install=false', 'tmp tmp tmp tmp'],
  ['nginx --repo https://charts.example.com', ''],
])('gives %s the emptyDirs of its original', async (chart, names) => {
  const output = await run.sh(
    `helm template t ${chart} 2>/dev/null | kubectl create --dry-run=server -f - -o jsonpath='{.spec.template.spec.volumes[?(@.emptyDir)].name} ' 2>/dev/null; echo $?`,
  )
  expect(output.split(/\s+/).join(' ')).toBe(`${names} 0`.trim())
})

it("keeps the table of PostgreSQL's own user", async () => {
  const psql = 'kubectl exec db-postgresql-0 -- psql -U app shop -At -c'
  await run.sh(`helm install db ${charts}/postgresql --set auth.username=app,auth.database=shop; sleep 90
${psql} 'create table t (n int); insert into t values (7)'; kubectl delete pod db-postgresql-0; sleep 60`)
  expect(await run.sh(`${psql} 'select n from t'`)).toBe('7')
})
