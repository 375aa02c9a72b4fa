// The correct input nearest to each note's reproduction gets none, and a note outlives a checkpoint.
import { beforeAll, expect, it } from 'vitest'
import { TestRun } from '../../saved/testing/test-run.ts'
import { manifest, nginx, pod, reproduce, service, standIn, webhook } from '../causes/testing/reproduce.ts'
import { reproductions } from '../causes/testing/reproductions.ts'
import { findNotes } from '../find-problems.ts'

async function notesOf(run: TestRun): Promise<string[]> {
  return findNotes(await run.api.viewContext())
    .map(({ cause, object }) => `${cause} ${object.name}`)
    .sort()
}

const elasticImage = 'image: 123456789012.dkr.ecr.eu-west-1.amazonaws.com/app:1'
const login = (name: string, server: string): string =>
  `kubectl create secret docker-registry ${name} --docker-server=${server} --docker-username=a --docker-password=b`
const certificate = (name: string, host: string): string =>
  `openssl req -x509 -newkey rsa:2048 -nodes -keyout ${name}.key -out ${name}.crt -subj /CN=${name} -addext subjectAltName=DNS:${host}
kubectl create secret tls ${name} --cert ${name}.crt --key ${name}.key
kubectl patch validatingwebhookconfiguration ${name} --type json -p "[{op: add, path: /webhooks/0/clientConfig/caBundle, value: $(base64 -w0 ${name}.crt)}]"`
const server = (name: string, namespace: string): string[] => [
  pod(name, standIn, `volumes: [{name: a, secret: {secretName: ${name}, optional: true}}]`),
  service(name),
  webhook(name, namespace),
]

let run: TestRun
beforeAll(async () => {
  run = await TestRun.start(1)
}, 120_000)

it('has no note for correct input', async () => {
  await reproduce(run, 'right', {
    documents: [
      pod('private', standIn, 'imagePullSecrets: [{name: login}]'),
      pod('public', 'image: quay.io/acme/app:1', 'imagePullSecrets: [{name: login}]'),
      pod('official', nginx, 'imagePullSecrets: [{name: absent}]'),
      pod('described', standIn, 'imagePullSecrets: [{name: elsewhere}]'),
      'apiVersion: wheelhouse/v1\nkind: ClusterDescription\nsecrets: [elsewhere]',
      pod('on-eks', elasticImage),
      pod('within-limit', `${nginx}}, {name: other, image: redis`, 'resources: {limits: {memory: 200Mi}}'),
      ...server('signed', 'right'),
      ...server('injected', 'right'),
    ],
    script: `${login('login', 'ghcr.io')}; ${certificate('signed', 'signed.right.svc')}
kubectl annotate validatingwebhookconfiguration injected cert-manager.io/inject-ca-from=right/injected
echo '${pod('agent', nginx, 'volumes: [{name: a, hostPath: {path: /srv}}]')}' | ssh worker-1 tee /etc/kubernetes/manifests/agent.yaml
ssh worker-1 useradd -m -s /bin/bash bob; ssh-keygen -q -N ''; ssh-copy-id bob@worker-1; ssh bob@worker-1 true
etcd 2> /dev/null & sleep 3; etcdctl put a 1; kill %1
helm template a metrics-server --repo https://kubernetes-sigs.github.io/metrics-server --version '>=3.0.0'
ssh worker-1 'url=https://pkgs.k8s.io/core:/stable:/v1.36/deb; curl -sL $url/Release.key | gpg --dearmor -o /right.gpg
echo "deb [signed-by=/right.gpg] $url/ /" > /etc/apt/sources.list.d/k.list; apt-get update'
ssh worker-1 'containerd config default > /etc/containerd/config.toml; reboot'; sleep 90`,
  })
  expect(run.output).not.toMatch(/error|not found|^E: /im)
  expect(await run.sh('kubectl get pods --no-headers | grep -c Running')).toBe('8')
  expect(await notesOf(run)).toEqual([])
  expect((await run.api.problems()).map(({ cause }) => cause)).not.toContain('unchecked-ca-bundle')
}, 120_000)

it('notes a login for another registry and a certificate for another name, until they are corrected', async () => {
  await reproduce(run, 'wrong', {
    documents: [pod('private', standIn, 'imagePullSecrets: [{name: login}]'), ...server('misnamed', 'wrong')],
    script: `${login('login', 'quay.io')}; ${certificate('misnamed', 'misnamed')}; sleep 20`,
  })
  expect(await notesOf(run)).toEqual(['unchecked-pull-credentials private'])
  const causes = async () => (await run.api.problems()).map(({ cause }) => cause)
  expect(await causes()).toContain('unchecked-ca-bundle')
  await run.sh(
    `kubectl delete secret --all; ${login('login', 'ghcr.io')}; ${certificate('misnamed', 'misnamed.wrong.svc')}`,
  )
  expect(await causes()).not.toContain('unchecked-ca-bundle')
  expect(await notesOf(run)).toEqual([])
})

it('lists a stand-in only in the coverage, stops MariaDB without a password, and accepts a policy that a test pod meets', async () => {
  const limited = `${standIn}, livenessProbe: {httpGet: {port: 81, path: /up}}, resources: {limits: {memory: 64Mi}}`
  const policy =
    'spec: {podSelector: {matchLabels: {app: web}}, ingress: [{from: [{podSelector: {matchLabels: {access: "true"}}}]}]}'
  await reproduce(run, 'assumed', {
    documents: [
      pod('app', limited),
      pod('db', 'image: mariadb'),
      pod('web', nginx),
      service('web'),
      manifest('networking.k8s.io/v1', 'NetworkPolicy', 'access', policy),
    ],
    script: 'sleep 40; kubectl run test --image=busybox --restart=Never -- sh -c "wget -T 5 web; sleep 99"; sleep 20',
  })
  const { problems, report } = await run.api.view({ type: 'app', subject: 'assumed' })
  expect(problems?.filter(({ object }) => object.namespace === 'assumed').map(({ cause }) => cause)).toEqual([
    'no-database-password',
  ])
  expect(report?.notes).toEqual([])
  expect(report?.coverage.images.guessed).toContain('ghcr.io/acme/app:1')
})

it('keeps the notes of commands and init scripts across two checkpoints', async () => {
  for (const cause of ['removed-helm-flag', 'ignored-init-error'] as const)
    await reproduce(run, cause, reproductions[cause])
  await run.sh('sleep 40')
  const expected = ['ignored-init-error db', 'removed-helm-flag laptop']
  expect(await notesOf(run)).toEqual(expected)
  const restored = await TestRun.restore(await run.api.recording())
  expect(await notesOf(restored)).toEqual(expected)
  await restored.sh('kubectl delete pod db')
  expect(await notesOf(await TestRun.restore(await restored.api.recording()))).toEqual(expected.slice(1))
}, 120_000)

it('notes an image of ECR on minikube, whose node has no credentials for it', async () => {
  const local = await TestRun.start(0, 'minikube')
  await reproduce(local, 'local', { documents: [pod('app', elasticImage)], script: 'sleep 40' })
  expect(await notesOf(local)).toEqual(['unchecked-pull-credentials app'])
}, 120_000)
