// Mistakes and valid set-ups from public reports, reduced to what decides them.
import { beforeAll, expect, it } from 'vitest'
import type { Pod } from '../../apis/core/types.ts'
import { TestRun } from '../saved/testing/test-run.ts'
import { installStorageDriver, standInStorageClass } from '../stand-in-storage.ts'
import {
  claim,
  findingsAfter,
  findingsIn,
  manifest,
  nginx,
  pod,
  reproduce,
  service,
  standIn,
  usesClaim,
} from './causes/testing/reproduce.ts'
import { Survey } from './survey.ts'

let run: TestRun
beforeAll(async () => {
  run = await TestRun.start(0, 'minikube')
  await run.sh('minikube start --cni=calico')
}, 120_000)

const causesIn = async (namespace: string, seconds: number): Promise<string[]> =>
  findingsIn(await findingsAfter(run, seconds), namespace)
    .map(({ cause, object }) => `${cause} ${object.name}`)
    .sort()

it('provisions a claim that names its class in the beta annotation', async () => {
  const annotated = (name: string): string =>
    claim(name).replace(
      `{name: ${name}}`,
      `{name: ${name}, annotations: {volume.beta.kubernetes.io/storage-class: ${name}}}`,
    )
  await run.sh(installStorageDriver)
  await reproduce(run, 'beta', {
    documents: [
      annotated('fast'),
      annotated('disk'),
      usesClaim('web', 'disk'),
      manifest('storage.k8s.io/v1', 'StorageClass', 'fast', 'provisioner: k8s.io/minikube-hostpath'),
      JSON.stringify(standInStorageClass('disk')),
    ],
  })
  expect(await causesIn('beta', 60)).toEqual([])
  expect(await run.sh('kubectl get pvc --no-headers | grep -c Bound')).toBe('2')
}, 120_000)

it('notes a database at the root of a volume, and an initial heap that fills the limit', async () => {
  const database = (name: string, image: string, mount: string, variable = ''): string[] => [
    claim(name),
    pod(
      name,
      `image: "${image}", env: [{name: POSTGRES_PASSWORD, value: a}, {name: MYSQL_ROOT_PASSWORD, value: a}, ${variable}], volumeMounts: [{name: a, mountPath: ${mount}}]`,
      `volumes: [{name: a, persistentVolumeClaim: {claimName: ${name}}}]`,
    ),
  ]
  const java = (name: string, options: string): string =>
    pod(name, `${standIn}, env: [{name: JVM_OPTS, value: ${options}}], resources: {limits: {memory: 64Mi}}`)
  await reproduce(run, 'notes', {
    documents: [
      ...database('mysql', 'mysql:5.7', '/var/lib/mysql/'),
      ...database('sub-path', 'postgres:17', '/var/lib/postgresql/data, subPath: a'),
      ...database(
        'moved',
        'postgres:17',
        '/var/lib/postgresql/data',
        '{name: PGDATA, value: /var/lib/postgresql/data/a}',
      ),
      java('fits', '-Xms32m -Xmx64m'),
      java('fills', '-Xms64m -Xmx64m'),
    ],
  })
  expect(await causesIn('notes', 60)).toEqual(['data-at-disk-root mysql', 'low-memory-limit fills'])
}, 120_000)

it('has no warning for an optional Service, or for a usual port that nothing contradicts', async () => {
  const names = ['cart', 'mail', 'stock']
  const env = [...names, 'assistant'].map((name) => `{name: ${name.toUpperCase()}_ADDR, value: "${name}:80"}`)
  await reproduce(run, 'shop', {
    documents: [
      ...names.flatMap((name) => [pod(name, 'image: acme/app:1'), service(name)]),
      pod('front', `${standIn}, env: [${env.join()}]`),
    ],
    script: 'sleep 30',
  })
  expect((await run.api.view({ type: 'app', subject: 'shop' })).report?.warnings).toEqual([])
  await run.sh('kubectl delete service cart')
  expect(await causesIn('shop', 5)).toContain('unmatched-host front')
})

it('fails minikube service without a running pod, and advises no build of an official image', async () => {
  await reproduce(run, 'blog', { script: 'kubectl create service nodeport blog --tcp=80' })
  expect(await run.sh('minikube service -n blog blog --url; echo $?')).toMatch(
    /SVC_UNREACHABLE.*no running pod for service blog found\s+115$/,
  )
  const output = await run.sh(
    'kubectl run blog --image=wordpress -l app=blog; sleep 40; curl -s $(minikube service -n blog blog --url)',
  )
  expect(output).toContain('An ImageDescription can define other responses.')
  expect(output).not.toContain('docker build')
})

it('names the field of an Ingress that replaced an old one', async () => {
  await reproduce(run, 'old', {
    documents: [manifest('networking.k8s.io/v1', 'Ingress', 'web', 'spec: {backend: {serviceName: web}}')],
  })
  expect(findingsIn(await findingsAfter(run, 1), 'old')[0]?.advice?.en).toContain('`spec.defaultBackend`')
})

it('has found a crash loop when the kubelet first backs off', async () => {
  await reproduce(run, 'loop', { documents: [pod('db', 'image: postgres:17')] })
  const { headMs } = run.frame
  const exitCount = async (): Promise<number> => {
    const survey = new Survey(await run.api.viewContext())
    const db = survey.get<Pod>('Pod', 'loop', 'db')
    return (db && survey.lastExit(db, 'app')?.count) ?? 0
  }
  for (let ms = 20; ms < 20_000 && (await exitCount()) < 2; ms += 20) await run.api.runUntil(headMs + ms, () => false)
  expect(await exitCount()).toBe(2)
  expect((await run.api.problems()).map(({ cause }) => cause)).toContain('no-database-password')
})

it('isolates a new pod from its first packet on', async () => {
  const policy = 'spec: {podSelector: {matchLabels: {app: closed}}, policyTypes: [Egress]}'
  await reproduce(run, 'policy', {
    documents: [pod('web', nginx), manifest('networking.k8s.io/v1', 'NetworkPolicy', 'closed', policy)],
    script: 'sleep 30',
  })
  const request = (app: string): Promise<string> =>
    run.sh(
      `kubectl run ${app} --rm -i --restart=Never --image=alpine -l app=${app} -- wget -qO- -T 1 $(kubectl get pod web -o jsonpath={.status.podIP})`,
    )
  expect(await request('closed')).toContain('timed out')
  expect(await request('open')).toContain('Welcome to nginx')
})

it('names a file that is mounted inside a ConfigMap', async () => {
  const mounts = 'volumeMounts: [{name: a, mountPath: /etc/a}, {name: b, mountPath: /etc/a/key, subPath: key}]'
  const volumes = 'volumes: [{name: a, configMap: {name: a}}, {name: b, secret: {secretName: b}}]'
  await reproduce(run, 'nested', {
    documents: [
      manifest('v1', 'ConfigMap', 'a', 'data: {other: a}'),
      manifest('v1', 'Secret', 'b', 'stringData: {key: b}'),
      pod('web', `${nginx}, ${mounts}`, volumes),
    ],
  })
  expect(findingsIn(await findingsAfter(run, 60), 'nested')).toMatchObject([
    {
      cause: 'start-error',
      title: { en: expect.stringMatching(/`\/etc\/a\/key` .* cannot be mounted inside a ConfigMap/) },
    },
  ])
})
