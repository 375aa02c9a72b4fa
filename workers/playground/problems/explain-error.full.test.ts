import { beforeAll, expect, it } from 'vitest'
import { TestRun } from '../saved/testing/test-run.ts'
import {
  claim,
  deployment,
  type Found,
  findingsAfter,
  findingsIn,
  loop,
  manifest,
  nginx,
  pod,
  type Reproduction,
  reproduce,
  service,
  shell,
} from './causes/testing/reproduce.ts'

const database = (image: string, port: number, path: string): Reproduction => ({
  documents: [
    claim('data'),
    deployment(
      'db',
      `image: ${image}, env: [{name: MYSQL_ROOT_PASSWORD, value: a}], readinessProbe: {tcpSocket: {port: ${port}}}, volumeMounts: [{name: data, mountPath: ${path}}]`,
    ).replace('containers:', 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}], containers:'),
  ],
  script: 'kubectl rollout status deployment/db; kubectl rollout restart deployment/db',
})
const redisClient = pod('client', 'image: redis, command: [redis-cli, ping]')

const cases: readonly (readonly [namespace: string, Reproduction, RegExp])[] = [
  ['mongo', database('mongo:7', 27_017, '/data/db'), /cannot lock.*`Recreate`/],
  ['mysql', database('mysql:8', 3306, '/var/lib/mysql'), /cannot lock.*`Recreate`/],
  [
    'localhost',
    { documents: [redisClient, pod('redis', 'image: redis'), service('redis', 'port: 6379')] },
    /`localhost:6379`, which is its own pod. The Service `redis`/,
  ],
  ['no-service', { documents: [redisClient] }, /keeps exiting with code 1: `Could not connect to Redis/],
  ['silent', { documents: [pod('app', shell('echo starting; exit 1'))] }, /keeps exiting with code 1\./],
  [
    'host-path',
    {
      documents: [
        pod(
          'app',
          `${shell('touch /data/a')}, volumeMounts: [{name: a, mountPath: /data}]`,
          'securityContext: {runAsUser: 1000, fsGroup: 1000}\n  volumes: [{name: a, hostPath: {path: /srv/a}}]',
        ),
      ],
    },
    /permit\. `fsGroup` has no effect/,
  ],
  [
    'startup-probe',
    {
      documents: [
        pod(
          'app',
          `${shell('sleep 999')}, startupProbe: {tcpSocket: {port: 80}, periodSeconds: 2}`,
          'terminationGracePeriodSeconds: 1',
        ),
      ],
    },
    /raise the probe's `failureThreshold`/,
  ],
  ['curl', { documents: [pod('client', `${nginx}, command: [curl, "https://kubernetes"]`)] }, /`kubernetes.default`/],
  [
    'wget',
    { documents: [pod('client', shell('wget kube-dns:9153'), 'restartPolicy: Never')] },
    /`kube-dns.kube-system`/,
  ],
  [
    'user',
    { documents: [pod('app', shell('echo a > /usr/log'), 'securityContext: {runAsUser: 1000}')] },
    /user `1000`.*`\/usr\/log`/,
  ],
  [
    'binding',
    {
      documents: [pod('client', loop('kubectl get services').replace('busybox', 'bitnami/kubectl'))],
      script: 'kubectl create rolebinding reader -n default --clusterrole=view --serviceaccount=$NS:default',
    },
    /`reader` applies only in its namespace, `default`. The request is for `binding`/,
  ],
  [
    'quota',
    {
      documents: [manifest('v1', 'ResourceQuota', 'none', 'spec: {hard: {pods: 0}}')],
      script: 'sleep 2; kubectl run x --image=nginx --dry-run=client -o yaml | kubectl apply -f -',
    },
    /`Pod\/x` was rejected/,
  ],
  [
    'and',
    { documents: [pod('app', "image: busybox, command: [echo, a, '&&', sleep, '60']")] },
    /^(?!.*in a Job).*gets `&&`/s,
  ],
  [
    'ampersand',
    { documents: [pod('app', "image: ubuntu, command: [date, '&', sleep, '60']")] },
    /^The program in `app` gets `&` as it is written.*--help/m,
  ],
  ['nginx-daemon', { documents: [pod('app', `${nginx}, command: [nginx]`)] }, /background.*`-g 'daemon off;'`/],
  ['httpd-daemon', { documents: [pod('app', 'image: httpd, command: [httpd]')] }, /background.*`-DFOREGROUND`/],
  [
    'redis-daemon',
    { documents: [pod('app', "image: redis, args: [--daemonize, 'yes']")] },
    /background.*`daemonize no`/,
  ],
  [
    'foreground',
    {
      documents: [
        pod('a', `${nginx}, command: [sh, -c, "echo 'daemon off;' >> /etc/nginx/nginx.conf; exec nginx"]`),
        pod('b', `${nginx}, command: [sh, -c, 'nginx; sleep infinity']`),
        pod('c', 'image: httpd, command: [httpd, -D, FOREGROUND]'),
        pod('d', "image: redis, args: [--daemonize, 'no']"),
      ],
    },
    /^$/,
  ],
  [
    'read-only-root',
    { documents: [pod('app', `${nginx}, securityContext: {readOnlyRootFilesystem: true}`)] },
    /`\/var\/cache\/nginx\/client_temp`, because of `readOnlyRootFilesystem`/,
  ],
  [
    'host-file',
    {
      documents: [
        pod(
          'app',
          `${nginx}, volumeMounts: [{name: a, mountPath: /a}]`,
          'volumes: [{name: a, hostPath: {path: /srv/b, type: File}}]',
        ),
      ],
    },
    /`worker-1` has no file at `\/srv\/b`/,
  ],
  [
    'service-link',
    { documents: [service('redis', 'port: 6379'), pod('redis', 'image: rediscommander/redis-commander')] },
    /fails on REDIS_PORT/,
  ],
  [
    'lost-found',
    {
      documents: [
        pod(
          'db',
          "image: 'mysql:5.7', env: [{name: MYSQL_ROOT_PASSWORD, value: a}], volumeMounts: [{name: a, mountPath: /var/lib/mysql}]",
          'volumes: [{name: a, emptyDir: {}}]\n  initContainers: [{name: format, image: busybox, command: [mkdir, /a/lost+found], volumeMounts: [{name: a, mountPath: /a}]}]',
        ),
      ],
    },
    /holds `lost\+found`\. Set `--ignore-db-dir=lost\+found`/,
  ],
  ['separator', { documents: [`${pod('web', nginx)}\n${manifest('v1', 'Pod', 'other')}`] }, /Pod\/web/],
]

let run: TestRun
let found: Found[]
const textIn = (all: readonly Found[], namespace: string): string =>
  findingsIn(all, namespace)
    .map(({ title, advice, evidence }) => `${title.en} ${advice?.en ?? ''} ${evidence}`)
    .join('\n')

beforeAll(async () => {
  run = await TestRun.start(1)
  for (const [namespace, reproduction] of cases) await reproduce(run, namespace, reproduction)
  found = await findingsAfter(run, 100)
}, 120_000)

it.each(cases)('names the reason in %s', (namespace, _, text) => expect(textIn(found, namespace)).toMatch(text))

it('finishes a rolling update of a database that has no readiness probe', async () => {
  for (const [name, path] of [
    ['mongo', '/data/db'],
    ['mysql', '/var/lib/mysql'],
  ] as const) {
    const { documents = [], script } = database(name, 1, path)
    await reproduce(run, `${name}-unprobed`, {
      documents: documents.map((text) => text.replace('readinessProbe: {tcpSocket: {port: 1}}, ', '')),
      script: `sleep 40; ${script}; sleep 40`,
    })
    expect(await run.sh('kubectl get pods --no-headers; kubectl logs deployment/db --tail=1')).toMatch(
      /^\S+ +1\/1 .*\n.*for connections.*$/,
    )
  }
})

it('forgets the documents of a deleted namespace, even if it is created again', async () => {
  await run.sh('kubectl delete namespace quota separator; kubectl create namespace quota')
  const later = await findingsAfter(run, 1)
  expect(textIn(later, 'quota') + textIn(later, 'separator')).toBe('')
})

it('reports a backup that hides an edit of a static pod until it is moved', async () => {
  const inManifests = (line: string) => run.sh(`ssh control-plane 'cd /etc/kubernetes/manifests; ${line}'`)
  await inManifests(
    'cp kube-scheduler.yaml kube-scheduler.yaml.backup; sed -i s/elect=true/elect=false/ kube-scheduler.yaml',
  )
  expect(findingsIn(await findingsAfter(run, 1), 'kube-system')).toMatchObject([
    { cause: 'duplicate-static-pod', isWarning: false },
  ])
  await inManifests('mv kube-scheduler.yaml.backup /tmp')
  expect(textIn(await findingsAfter(run, 15), 'kube-system')).toBe('')
})

it('leaves each lock with its holder after a checkpoint', async () => {
  const restored = await TestRun.restore(await run.api.recording())
  await restored.sh('sleep 30')
  for (const namespace of ['mongo', 'mysql'])
    expect(
      await restored.sh(`kubectl get pods -n ${namespace} --no-headers --sort-by=.metadata.creationTimestamp`),
    ).toMatch(/^\S+ +1\/1 +Running +0 .*\n\S+ +0\/1 /)
})

it('releases the lock of a database when its process ends or its machine loses power', async () => {
  const forBoth = (line: string) => run.sh(`for NS in mongo mysql; do kubectl -n $NS ${line}; done`)
  await forBoth(`patch deployment db -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'`)
  expect(await forBoth('rollout status deployment/db')).toMatch(/successfully.*successfully/s)
  await forBoth('delete pod --all')
  await run.sh('sleep 20')
  for (const on of [false, true]) await run.api.chaos({ type: 'power', machine: 'worker-1', on })
  await run.sh('sleep 90')
  expect(await forBoth('get pods --no-headers')).toMatch(/^(db-\S+ +1\/1 +Running +[1-9].*\n?){2}$/)
})
