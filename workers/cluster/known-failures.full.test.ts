// What certainly fails on a real cluster fails here, and the nearest correct input works.
import { beforeAll, describe, expect, it } from 'vitest'
import { manifest, nginx, pod, reproduce, service, standIn } from '../playground/problems/causes/testing/reproduce.ts'
import { TestRun } from '../playground/saved/testing/test-run.ts'

const release = 'https://github.com/kubernetes-sigs/metrics-server/releases'
const allocates = 'image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, 70M, --vm-hang, "0"]'
const probed = (command: string) => `${standIn}, command: [${command}], readinessProbe: {httpGet: {path: /, port: 80}}`
const initialized = (name: string, container: string, file: string, script: string) => [
  manifest('v1', 'ConfigMap', name, `data: {${file}: ${JSON.stringify(script)}}`),
  pod(
    name,
    `${container}, volumeMounts: [{name: a, mountPath: /docker-entrypoint-initdb.d}]`,
    `volumes: [{name: a, configMap: {name: ${name}}}]`,
  ),
]
const postgres = (version: number) => `image: postgres:${version}, env: [{name: POSTGRES_PASSWORD, value: a}]`
const mysql =
  'image: mysql:8.4, env: [{name: MYSQL_ROOT_PASSWORD, value: a}, {name: MYSQL_DATABASE, value: shop}, {name: MYSQL_USER, value: app}, {name: MYSQL_PASSWORD, value: a}]'
const mongo =
  'image: mongo:7, env: [{name: MONGO_INITDB_ROOT_USERNAME, value: root}, {name: MONGO_INITDB_ROOT_PASSWORD, value: a}]'

let run: TestRun
beforeAll(async () => {
  run = await TestRun.start(1)
  await reproduce(run, 'known', {
    documents: [
      pod('loopback', probed('uvicorn, "main:app", --host, 127.0.0.1, --port, "80"')),
      pod('in-script', probed('sh, -c, "gunicorn -b 127.0.0.1:80 app"')),
      pod('open', probed('uvicorn, "main:app", --host, 0.0.0.0, --port, "80"')),
      service('loopback'),
      pod('pair', `${allocates}}, {name: other, ${allocates}`, 'resources: {limits: {memory: 100Mi}}'),
      pod('guessed', `${standIn}}, {name: b, image: a/b}, {name: c, image: a/c`, 'resources: {limits: {memory: 32Mi}}'),
      ...initialized('bad-postgres', postgres(17), 'a.sql', 'create table t (n int); insert into u values (1);'),
      ...initialized('bad-mysql', mysql, 'a.sql', 'create table t (n int); insert into u values (1);'),
      ...initialized('bad-mongo', mongo, 'a.js', 'db.a.insertOne({n: absent})'),
      ...initialized('with-view', postgres(17), 'a.sql', 'create view v as select 1 as n; select n from v;'),
      pod('ends', 'image: openjdk:11'),
      pod('no-eula', 'image: mcr.microsoft.com/mssql/server:2022-latest'),
      service('kafka'),
      pod('kafka', 'image: wurstmeister/kafka, env: [{name: KAFKA_ZOOKEEPER_CONNECT, value: localhost}]'),
      pod('postgres', postgres(17)),
      pod('postgres14', postgres(14)),
      pod('mysql', mysql),
      pod('mongo', mongo),
    ],
    script: 'sleep 240',
  })
}, 180_000)

describe('a container', () => {
  it.each([
    ['loopback', /0\/1 +Running/],
    ['in-script', /0\/1 +Running/],
    ['open', /1\/1 +Running +0/],
    ['pair', /OOMKilled|CrashLoopBackOff/],
    ['guessed', /3\/3 +Running +0/],
    ['bad-postgres', /Error|CrashLoopBackOff/],
    ['bad-mysql', /Error|CrashLoopBackOff|Running +[1-9]/],
    ['bad-mongo', /Error|CrashLoopBackOff/],
    ['ends', /Completed|CrashLoopBackOff/],
    ['no-eula', /Error|CrashLoopBackOff/],
    ['kafka', /Error|CrashLoopBackOff/],
    ['with-view', /1\/1 +Running +0/],
  ])('%s is %s', async (name, status) => expect(await run.sh(`kubectl get pod ${name}`)).toMatch(status))

  it('is a problem of the manifest', async () => {
    const problems = await run.api.problems()
    const failing = [
      'bad-mongo',
      'bad-mysql',
      'bad-postgres',
      'ends',
      'in-script',
      'kafka',
      'loopback',
      'no-eula',
      'pair',
    ]
    expect([...new Set(problems.map(({ object, basis }) => `${object.name} ${basis}`))].sort()).toEqual(
      failing.map((name) => `${name} manifest`),
    )
  })
})

const psql = (user: string, sql: string, server = 'postgres') =>
  `kubectl exec ${server} -- psql -U ${user} postgres -c "${sql}"`
const asMysql = (user: string, sql: string) => `kubectl exec mysql -- env MYSQL_PWD=a mysql -u${user} -e "${sql}"`
const mongosh = (user: string, code: string) =>
  `kubectl exec mongo -- mongosh --quiet -u ${user} -p a --authenticationDatabase admin shop --eval '${code}'`

// Each row builds on those before it.
it.each([
  [psql('postgres', 'create table t (id serial, n int); create user ann; create user bo'), /CREATE ROLE$/],
  [psql('ann', 'select * from t'), /permission denied for table t/],
  [psql('ann', 'grant all on t to ann'), /permission denied for table t/],
  [psql('postgres', 'grant all on database postgres to ann'), /^GRANT$/],
  [psql('ann', 'create table u (n int)'), /permission denied for schema public/],
  [psql('postgres', 'grant all on all tables in schema public to ann; create table later (n int)'), /CREATE TABLE$/],
  [psql('ann', 'select * from later'), /permission denied for table later/],
  [psql('ann', 'insert into t (n) values (1)'), /permission denied for sequence t_id_seq/],
  [psql('postgres', 'grant usage on all sequences in schema public to ann; grant ann to bo'), /GRANT ROLE$/],
  [psql('bo', 'insert into t (n) values (1)'), /^INSERT 0 1$/],
  [psql('ann', 'drop table t'), /must be owner of table t/],
  [psql('postgres', 'revoke update on t from ann; grant create on schema public to ann'), /GRANT$/],
  [psql('ann', 'update t set n = 2'), /permission denied for table t/],
  [
    psql('ann', 'create table u (n int); insert into u values (1); grant select on u to bo; drop table u'),
    /DROP TABLE$/,
  ],
  [psql('postgres', 'create user cy; revoke connect on database postgres from public'), /REVOKE$/],
  [psql('cy', 'select 1'), /permission denied for database "postgres"/],
  [psql('postgres', 'create user ann', 'postgres14'), /^CREATE ROLE$/],
  [psql('ann', 'create table u (n int)', 'postgres14'), /^CREATE TABLE$/],
  [asMysql('app', 'create table shop.t (n int); insert into shop.t values (7); select n from shop.t'), /7$/],
  [asMysql('root', "create user ann identified by 'a'; select 1"), /1$/],
  [asMysql('ann shop', 'select 1'), /ERROR 1044 .* to database 'shop'/],
  [asMysql('root', 'grant select, insert on shop.* to ann; revoke insert on shop.* from ann; select 1'), /1$/],
  [asMysql('ann shop', 'select n from t'), /7$/],
  [asMysql('ann shop', 'insert into t values (1)'), /ERROR 1142 .*INSERT command denied to user 'ann'@'localhost'/],
  [
    mongosh(
      'root',
      'db.getSiblingDB("admin").createUser({user: "ann", pwd: "a", roles: [{role: "read", db: "shop"}]})',
    ),
    /ok: 1/,
  ],
  [mongosh('ann', 'db.a.countDocuments()'), /^0$/],
  [mongosh('ann', 'db.a.insertOne({})'), /not authorized on shop/],
  ['sed /certificate-authority/d ~/.kube/config > no-ca; kubectl --kubeconfig no-ca get nodes', /unknown authority/],
  ['helm --kubeconfig no-ca list', /unknown authority/],
  ['kubectl --kubeconfig no-ca --insecure-skip-tls-verify get nodes', /worker-1 +Ready/],
  ['kubectl -n kube-system exec kube-apiserver-control-plane -- sh', /"sh": executable file not found/],
  ['kubectl -n kube-system exec deployment/coredns -- ls', /"ls": executable file not found/],
  ['kubectl -n kube-system exec kube-apiserver-control-plane -- kube-apiserver --version', /^Kubernetes v1/],
  ['helm list -a', /Helm 4 rejects/],
  [`curl -s -w '%{http_code} %{size_download}' ${release}/latest/download/components.yaml`, /^302 0$/],
  [`curl -sL ${release}/latest/download/components.yaml`, /kind: Deployment/],
  [`wget -qO- ${release}/download/v0.7.2/components.yaml`, /metrics-server:v0.7.2/],
  [`kubectl apply -f ${release}/download/v0.99.0/components.yaml`, /404/],
  [
    'helm template a metrics-server --repo https://kubernetes-sigs.github.io/metrics-server --version 0.8.0',
    /version "0.8.0" not found/,
  ],
  ['helm template a oci://registry-1.docker.io/bitnamicharts/redis > /dev/null', /the real chart fails to pull/],
  ['kubectl run a --image=bitnami/redis:7.2.4 --dry-run=server', /Warning: .* a real cluster cannot pull it/],
  [
    'curl -s https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.5.1/deploy/static/provider/kind/deploy.yaml',
    /nodeSelector:\s+ingress-ready/,
  ],
  ['ssh worker-1 useradd -m -s /bin/bash ann; ssh ann@worker-1 true', /Permission denied \(publickey\)/],
  [
    `echo 'deb [signed-by=/k.gpg] https://pkgs.k8s.io/core:/stable:/v1.36/deb/ /' | ssh worker-1 'cat > /etc/apt/sources.list.d/k.list; apt-get update; echo $?'`,
    /is not signed.*\n100$/s,
  ],
  [
    'etcd 2> /dev/null & sleep 3; etcdctl --endpoints $(hostname -I | cut -d" " -f1):2379 put a 1; kill %1',
    /connection refused/,
  ],
  [
    `echo '${pod('agent', `${nginx}, envFrom: [{configMapRef: {name: a}}]`)}' | ssh worker-1 'cat > /etc/kubernetes/manifests/agent.yaml; sleep 5; journalctl -u kubelet | tail'`,
    /static pods may not reference configmaps/,
  ],
  [
    `echo '${service('grpc', 'port: 80, appProtocol: grpc')}' | kubectl apply -f -`,
    /Warning: spec.ports\[0\].appProtocol has no effect/,
  ],
  [
    `echo '${pod('ipc', nginx, 'hostIPC: true')}' | kubectl apply --dry-run=server -f -`,
    /Warning: spec.hostIPC has no effect/,
  ],
])('%s', async (line, output) => expect(await run.sh(line)).toMatch(output))

it('has a known server listen on its own port and never end, unless the pod may configure it', async () => {
  const own = await TestRun.start(1)
  await own.sh(`kubectl run wrong --image=tomcat:9 --port=80 --expose; kubectl run right --image=tomcat:9 --port=8080 --expose
kubectl run set --image=ghost --port=80 --env=server__port=80 --expose; kubectl create job queue --image=rabbitmq
kubectl run client --image=busybox -- sleep 999; sleep 90`)
  const statuses =
    'for to in wrong right:8080 set; do kubectl exec client -- wget -qO /dev/null $to 2>/dev/null; echo $?; done'
  expect(await own.sh(statuses)).toBe('1\n0\n0')
  const problems = (await own.api.problems()).map(({ cause, object }) => `${cause} ${object.name}`)
  expect(problems.sort()).toEqual(['image-lifetime queue', 'target-port wrong'])
}, 120_000)

it.each([
  ['', '0'],
  ['--cni=calico', '1'],
])('enforces a NetworkPolicy on minikube start %s only with a plugin', { timeout: 120_000 }, async (flag, status) => {
  const own = await TestRun.start(0, 'minikube')
  const policy =
    '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"none"},"spec":{"podSelector":{}}}'
  await own.sh(`minikube start ${flag}; kubectl run web --image=nginx --port=80 --expose; kubectl run client --image=busybox -- sleep 999
echo '${policy}' | kubectl apply -f -; sleep 60`)
  expect(await own.sh('kubectl exec client -- wget -T 2 -qO /dev/null web 2>/dev/null; echo $?')).toBe(status)
})

it('enforces privileges after an extension, and says so where skipped code keeps it from that', async () => {
  const own = await TestRun.start(1)
  const setUp = 'create table books (n int); create user app; grant select on books to app;'
  await reproduce(own, 'skipped', {
    documents: [
      ...initialized(
        'extended',
        postgres(17),
        'a.sql',
        `create extension if not exists pgcrypto with schema public; ${setUp}`,
      ),
      ...initialized('unread', postgres(17), 'a.sql', `do $$ begin perform 1; end $$; ${setUp}`),
    ],
    script: 'sleep 60',
  })
  const psql = (name: string, user: string, sql: string) =>
    own.sh(`kubectl exec -n skipped ${name} -- psql -U ${user} postgres -Atc '${sql}'`)
  expect(await psql('extended', 'app', 'select count(*) from books')).toMatch(/^0/)
  expect(await psql('extended', 'app', 'delete from books')).toContain('permission denied for table books')
  expect(await psql('unread', 'postgres', 'revoke select on books from app')).toContain('Privileges have no effect')
}, 120_000)

it('warns of an address, an audit level, a volume source and a provisioner only where they have no effect', async () => {
  const own = await TestRun.start(1)
  const warnings = async (apiVersion: string, kind: string, fields: string): Promise<string> => {
    const text = `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: a}, ${fields}}`
    return own.sh(`echo '---\n${text}' | kubectl create --dry-run=server -f - 2>&1 >/dev/null`)
  }
  const address = () =>
    warnings('v1', 'Service', 'spec: {type: LoadBalancer, loadBalancerIP: 10.0.0.9, ports: [{port: 80}]}')
  const inPod = (source: string) =>
    warnings('v1', 'Pod', `spec: {containers: [{name: a, image: nginx}], volumes: [{name: a, ${source}}]}`)
  const inVolume = (source: string) =>
    warnings('v1', 'PersistentVolume', `spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], ${source}}`)
  const provisioner = (name: string) => warnings('storage.k8s.io/v1', 'StorageClass', `provisioner: ${name}`)
  const audit = (level: string) =>
    own.sh(`kubectl label --overwrite namespace default pod-security.kubernetes.io/audit=${level} >/dev/null`)

  expect(await address()).toContain('Warning: spec.loadBalancerIP has no effect')
  expect(await inPod('csi: {driver: a.example.com}')).toContain('Warning: spec.volumes[0].csi has no effect')
  expect(await inVolume('gcePersistentDisk: {pdName: a}')).toContain('Warning: spec.gcePersistentDisk has no effect')
  expect(await provisioner('ebs.csi.aws.com')).toContain('Warning: provisioner ebs.csi.aws.com has no effect')
  expect(await audit('restricted')).toContain('pod-security.kubernetes.io/audit] has no effect')

  await own.sh(
    'kubectl apply -f https://raw.githubusercontent.com/metallb/metallb/v0.15.2/config/manifests/metallb-native.yaml; sleep 5',
  )
  expect(await address()).toBe('')
  expect(await inPod('emptyDir: {}')).toBe('')
  expect(await inVolume('csi: {driver: disk.csi.example.com, volumeHandle: a}')).toBe('')
  expect(await provisioner('kubernetes.io/no-provisioner')).toBe('')
  expect(await audit('privileged')).toBe('')
}, 120_000)
