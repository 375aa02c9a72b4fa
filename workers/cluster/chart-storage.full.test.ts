// The charts of data stores keep their data when a pod is replaced, as Bitnami's do.
import { beforeAll, expect, it } from 'vitest'
import { TestRun } from '../playground/saved/testing/test-run.ts'

const charts = 'oci://registry-1.docker.io/bitnamicharts'
let run: TestRun
beforeAll(async () => {
  run = await TestRun.start(1)
}, 120_000)

async function valueAfterDeletion(pod: string): Promise<string> {
  await run.sh(`sleep 60; kubectl exec ${pod} -- redis-cli set a kept; sleep 2; kubectl delete pod ${pod}; sleep 40`)
  return run.sh(`kubectl exec ${pod} -- redis-cli get a`)
}

it('gives Redis a claim, unless persistence is off', async () => {
  await run.sh(`helm install a ${charts}/redis --set auth.enabled=false; helm upgrade a ${charts}/redis --reuse-values
helm install b ${charts}/redis --set auth.enabled=false,master.persistence.enabled=false`)
  expect(await valueAfterDeletion('a-redis-master-0')).toBe('kept')
  expect(await valueAfterDeletion('b-redis-master-0')).toBe('')
  expect(await run.sh('kubectl get pvc --no-headers')).toMatch(/^redis-data-a-redis-master-0 +Bound +\S+ +8Gi[^\n]*$/)
})

it.each(['--reuse-values', '--set=auth.enabled=false'])(
  'upgrades a release without a volume, with %s',
  async (flag) => {
    const name = flag.includes('reuse') ? 'reused' : 'set'
    // The StatefulSet and the values of release 1.3.
    await run.sh(`rm -rf redis; helm pull ${charts}/redis --untar; sed -i '/persistence:/,$d' redis/values.yaml
helm template ${name} redis --set auth.enabled=false -s templates/master.yaml | yq 'del(.spec.volumeClaimTemplates, .spec.template.spec.containers[0].volumeMounts) | select(.kind == "StatefulSet")' > old.yaml
mv old.yaml redis/templates/master.yaml; helm install ${name} ./redis --set auth.enabled=false; sleep 20`)
    expect(await run.sh(`kubectl get sts ${name}-redis-master -o yaml | grep -c redis-data`)).toBe('0')
    for (const revision of [2, 3])
      expect(await run.sh(`helm upgrade ${name} ${charts}/redis ${flag}`)).toContain(`REVISION: ${revision}`)
    expect(await valueAfterDeletion(`${name}-redis-master-0`)).toBe('kept')
  },
)

it("keeps the table of PostgreSQL's own user", async () => {
  const psql = 'kubectl exec db-postgresql-0 -- psql -U app shop -At -c'
  await run.sh(`helm install db ${charts}/postgresql --set auth.username=app,auth.database=shop; sleep 90
${psql} 'create table t (n int); insert into t values (7)'; kubectl delete pod db-postgresql-0; sleep 60`)
  expect(await run.sh(`${psql} 'select n from t'`)).toBe('7')
})
