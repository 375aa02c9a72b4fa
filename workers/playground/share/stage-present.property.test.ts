// A shared cluster has no value that may be a credential and nothing that was deleted, in any encoding.
import { expect, it } from 'vitest'
import { Random } from '../../simulation/random.ts'
import { caseCount } from '../../simulation/testing/soak.ts'
import { TestRun } from '../saved/testing/test-run.ts'
import { share } from './testing/share-run.ts'

/** `remove` deletes all of `value`. Unless it `goes`, it must stay out of the link even while it exists. `key` is a random word. */
type Planter = (name: string, value: string, key: string) => { add: string; remove: string; goes?: true }

const applied = (create: string): string => `kubectl create ${create} --dry-run=client -o yaml | kubectl apply -f -`
const deployment = (name: string): string => `kubectl create deployment ${name} --image=nginx`

const planters: readonly Planter[] = [
  (name, value) => ({
    add: applied(`secret generic ${name} --from-literal=password=${value}`),
    remove: `kubectl delete secret ${name}`,
  }),
  (name, value) => ({
    add: `kubectl create secret generic ${name} --from-literal=DSN=postgres://app:${value}@db/app --from-literal=other=${value}-2`,
    remove: `kubectl delete secret ${name}`,
  }),
  (name, value) => ({
    add: `kubectl create secret docker-registry ${name} --docker-username=ann --docker-password=${value}`,
    remove: `kubectl delete secret ${name}`,
  }),
  (name, value) => ({
    add: `${deployment(name)}; kubectl set env deployment/${name} API_TOKEN=${value}`,
    remove: `kubectl delete deployment ${name}`,
  }),
  (name, value) => ({
    add: `helm install ${name} oci://registry-1.docker.io/bitnamicharts/redis --set auth.password=${value}`,
    remove: `helm uninstall ${name}`,
  }),
  (name, value) => ({
    add: `echo 'db_password = ${value}' > ${name}.ini`,
    remove: `rm ${name}.ini`,
  }),
  (name, value) => ({ add: `echo ${value} > ${name}.txt`, remove: `rm ${name}.txt`, goes: true }),
  (name, value, key) => ({
    add: `printf 'password=x\\n${key}=${value}\\n' > ${name}.env; kubectl create secret generic ${name} --from-file=.env=${name}.env`,
    remove: `kubectl delete secret ${name}; rm ${name}.env`,
  }),
  (name, value, key) => ({
    add: `kubectl run ${name} --image=example.com/app:1 --annotations=${key}=${value}-a -- --${key} ${value}-b https://db/${value}-c`,
    remove: `kubectl delete pod ${name} --wait=false`,
  }),
  (name, value, key) => ({
    add: `kubectl create configmap ${name} --from-literal=${key}.json='{"${key}":["${value}"]}' -o yaml > ${name}.yaml`,
    remove: `kubectl delete configmap ${name}; rm ${name}.yaml`,
  }),
  (name, value, key) => ({
    add: `helm create ${name}; echo '${key}: ${value}-a' >> ${name}/values.yaml; helm install ${name} ./${name} --set x${key}=${value}-b; rm -r ${name}`,
    remove: `helm uninstall ${name}`,
  }),
  (name, value, key) => ({
    add: applied(`configmap ${name} --from-literal=${key}=${value} --from-literal=color=blue`),
    remove: `kubectl patch configmap ${name} -p '{"data":{"${key}":null}}'`,
  }),
  (name, value, key) => ({
    add: `${deployment(name)}; kubectl set env deployment/${name} ${key}=${value}`,
    remove: `kubectl set env deployment/${name} ${key}-; kubectl rollout status deployment/${name}`,
  }),
  (name, value) => ({
    add: `helm install ${name} oci://ghcr.io/stefanprodan/charts/podinfo --set ui.message=${value}`,
    remove: `helm upgrade ${name} oci://ghcr.io/stefanprodan/charts/podinfo --reset-values --wait`,
  }),
  (_, value) => ({
    add: `kubectl run ${value} --image=busybox -- sleep 999`,
    remove: `kubectl delete pod ${value} --wait=false`,
    goes: true,
  }),
  (name, value) => ({
    add: `kubectl label node worker-1 ${name}=${value}`,
    remove: `kubectl label node worker-1 ${name}-`,
    goes: true,
  }),
]

/** The text, and what its words are the base64 of, at any depth. */
function decodings(text: string): string {
  const words = text.replaceAll('\\n', ' ').match(/[A-Za-z\d+/]{12,}/g) ?? []
  return [
    text,
    ...words.map((word) => decodings(atob(word.slice(0, word.length - Number(word.length % 4 === 1))))),
  ].join()
}

it.each(Array.from({ length: caseCount({ normal: 3, soak: 30 }) }, (_, seed) => seed + 1))(
  'seed %i',
  { timeout: 60_000 },
  async (seed) => {
    const random = new Random(seed, 'share')
    const run = await TestRun.start(1)
    const planted = planters.map((plant, index) => {
      const value = `${random.suffix()}-${random.hex(10)}`
      const key = `k${random.suffix().replace(/\d/g, 'e')}`
      return {
        ...plant(`item${index}`, value, key),
        value,
        isRemoved: random.below(3) === 0,
        order: random.below(1000),
      }
    })
    planted.sort((a, b) => a.order - b.order)
    for (const line of [
      ...planted.map(({ add }) => add),
      'sleep 20',
      ...planted.flatMap((one) => (one.isRemoved ? one.remove : [])),
    ])
      expect(await run.sh(`${line}; echo status $?`), line).toMatch(/status 0$/)
    const { recording } = await share(run, await run.api.userFiles())
    const text = decodings(JSON.stringify(recording))
    // A compressed value would escape the search.
    expect(text).not.toContain('\x1f\x8b\x08')
    expect(planted.filter(({ value }) => text.includes(value)).map(({ add }) => add)).toEqual(
      planted.filter(({ isRemoved, goes }) => !isRemoved && goes).map(({ add }) => add),
    )
  },
)
