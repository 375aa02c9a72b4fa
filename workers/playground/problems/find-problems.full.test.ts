// cli/lessons/problems.full.test.ts covers the faults of the incidents and lessons. These are the faults of pasted manifests.
import { beforeAll, expect, it } from 'vitest'
import type { Problem } from '../../contract/problems.ts'
import type { Recording } from '../../contract/recording.ts'
import { TestRun } from '../saved/testing/test-run.ts'

let empty: Recording
beforeAll(async () => {
  const run = await TestRun.start(2)
  await run.sh('sleep 1')
  empty = await run.api.recording()
}, 120_000)

async function applied(text: string, seconds: number): Promise<TestRun> {
  const run = await TestRun.restore(empty)
  await run.api.submit({ type: 'apply', text, file: 'app.yaml', dryRun: false })
  await run.api.runUntil(run.frame.headMs + seconds * 1000)
  return run
}

function deployment(name: string, container: string, { replicas = 1, pod = '' } = {}): string {
  return `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      ${pod}
      containers:
        - name: app
          ${container}`
}

function service(name: string, spec = 'ports: [{port: 80}]'): string {
  return `apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec:
  selector: {app: ${name}}
  ${spec}`
}

const file = (...documents: readonly string[]): string => documents.join('\n---\n')
const titles = (problems: readonly Problem[]): string[] => problems.map(({ title }) => title.en)
const lineOf = (text: string, { source }: Problem): string | undefined =>
  text.split('\n')[(source?.line ?? 0) - 1]?.trim()

it('reports five failing pods and an empty Service as one cause, with its line, at any moment shown', async () => {
  const text = file(
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata: {log_level: info}',
    deployment(
      'api',
      `image: nginx:1.27
          env:
            - name: LEVEL
              valueFrom:
                configMapKeyRef: {name: settings, key: LOG_LEVEL}`,
      { replicas: 5 },
    ),
    service('api'),
  )
  const run = await applied(text, 30)
  const problems = await run.api.problems()
  expect(problems).toMatchObject([
    {
      object: { kind: 'Deployment', namespace: 'default', name: 'api' },
      title: { en: 'The ConfigMap `settings` has no key `LOG_LEVEL`.' },
      advice: { en: 'It has `log_level`.' },
      effects: [
        { text: { en: '5 pods of `api` are not ready (`CreateContainerConfigError`).' } },
        { text: { en: 'The Service `api` has no endpoint.' } },
      ],
      command: 'kubectl describe configmap settings -n default',
    },
  ])
  expect(problems.map((problem) => lineOf(text, problem))).toEqual([
    'configMapKeyRef: {name: settings, key: LOG_LEVEL}',
  ])
  for (const type of ['workload', 'service'] as const)
    expect((await run.api.view({ type, subject: 'api' })).problems).toEqual(problems)
  expect((await run.api.view({ type: 'node', subject: 'worker-1' })).problems).toEqual([])

  const brokenAtMs = run.frame.headMs
  await run.sh(`kubectl patch configmap settings -p '{"data":{"LOG_LEVEL":"info"}}'; sleep 1`)
  expect(await run.api.problems()).toEqual([])
  await run.api.seek(brokenAtMs)
  expect(await run.api.problems()).toEqual(problems)
})

it('raises no alarm at any second while a healthy application starts and is updated', async () => {
  const text = file(
    service('slow', 'ports: [{port: 80, targetPort: 8080}]'),
    deployment(
      'slow',
      'image: example/shop:2\n          readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 2}',
      {
        replicas: 2,
      },
    ),
    deployment('optional', 'image: nginx\n          envFrom: [{secretRef: {name: absent, optional: true}}]'),
    deployment('idle', 'image: nginx\n          envFrom: [{secretRef: {name: absent}}]', { replicas: 0 }),
    service('idle'),
    deployment('unmounted', 'image: nginx', { pod: 'volumes: [{name: extra, configMap: {name: absent}}]' }),
    deployment('stored', 'image: redis\n          volumeMounts: [{name: data, mountPath: /data}]', {
      pod: 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]',
    }),
    'apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: data}\nspec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}',
    'apiVersion: batch/v1\nkind: Job\nmetadata: {name: once}\nspec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox, command: [echo]}]}}}',
  )
  const run = await applied(text, 0)
  const seen: string[] = []
  for (let second = 0; second < 90; second++) {
    if (second === 45) await run.sh('kubectl rollout restart deployment')
    await run.api.runUntil(run.frame.headMs + 1000)
    seen.push(...titles(await run.api.problems()))
  }
  expect(seen).toEqual([])
  expect(await run.sh('kubectl get deployment slow stored -o jsonpath={..readyReplicas}')).toBe('2 1')
})

it('reports dependencies from another cluster, and their stand-ins make the application run', async () => {
  const text = file(
    `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
        - name: db
          image: postgres:16
          env: [{name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: credentials, key: password}}}]
          volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data, subPath: pgdata}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: gp3
        resources: {requests: {storage: 1Gi}}`,
    deployment('web', 'image: nginx\n          resources: {requests: {cpu: 50m}}', {
      pod: 'priorityClassName: critical',
    }),
    service('web', 'type: LoadBalancer\n  ports: [{port: 80}]'),
    `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web, annotations: {kubernetes.io/ingress.class: alb}}
spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}`,
    `apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 3}`,
    'apiVersion: monitoring.coreos.com/v1\nkind: ServiceMonitor\nmetadata: {name: web}\nspec: {endpoints: []}',
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: jobs}',
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: b, namespace: jobs}',
  )
  const run = await applied(text, 40)
  const problems = await run.api.problems()
  expect(titles(problems)).toEqual([
    'No CustomResourceDefinition defines `ServiceMonitor`.',
    'There is no Namespace `jobs`.',
    'There is no StorageClass `gp3`.',
    'There is no PriorityClass `critical`.',
    // The pod is still Pending for its claim.
    'There is no Secret `credentials`.',
    'Nothing in this cluster provides load balancers.',
    'No controller serves the IngressClass `alb`.',
    'This cluster has no metrics-server.',
  ])
  expect(problems[1]?.effects).toHaveLength(2)
  expect(problems.slice(2, 4).map((problem) => lineOf(text, problem))).toEqual([
    'storageClassName: gp3',
    'priorityClassName: critical',
  ])

  for (const { standIn = 'false' } of problems.toReversed()) await run.sh(standIn)
  await run.sh('sleep 90')
  expect(titles(await run.api.problems())).toEqual([])
  expect(await run.sh('kubectl get statefulset/db deployment/web -o jsonpath={..readyReplicas}')).toBe('1 1')
  expect(await run.sh('curl -s $(kubectl get service web -o jsonpath={..ingress[0].ip})')).toContain('Welcome to nginx')
  expect(
    await run.sh(
      'curl -s $(kubectl get ingress web -o jsonpath={..ingress[0].ip}):$(kubectl get service -n traefik traefik -o jsonpath={.spec.ports[0].nodePort})',
    ),
  ).toContain('Welcome to nginx')
  expect(await run.sh('kubectl get sc,secret,ns -l wheelhouse/stand-in -o name')).toBe(
    'storageclass.storage.k8s.io/gp3\nsecret/credentials\nnamespace/jobs',
  )
})

it.each(['editor', 'terminal'])(
  'explains documents that were rejected in the %s, until they are accepted',
  async (place) => {
    const text = file(
      'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: early, namespace: later}',
      'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: second, namespace: later}',
      'apiVersion: v1\nkind: Namespace\nmetadata: {name: later}',
      'apiVersion: extensions/v1beta1\nkind: Ingress\nmetadata: {name: old}',
      'apiVersion: apps/v1\nkind: Deploymnet\nmetadata: {name: typo}',
      'apiVersion: v1\nkind: Secret\nmetadata: {name: token}\ndata: {key: 12}',
      deployment('user', `image: \${REGISTRY}/user\n          envFrom: [{secretRef: {name: token}}]`),
    )
    const run = place === 'editor' ? await applied(text, 0) : await TestRun.restore(empty)
    await run.api.putFile('app.yaml', Buffer.from(text).toString('base64'))
    await run.sh(`${place === 'editor' ? '' : 'kubectl apply -f ./app.yaml; '}sleep 15`)
    const problems = (await run.api.problems()).toSorted((a, b) => (a.source?.line ?? 0) - (b.source?.line ?? 0))
    expect(problems.map(({ title, advice }) => `${title.en} ${advice?.en ?? ''}`.trim())).toEqual([
      'Documents were applied before the Namespace `later` existed. Apply the file again, and put that document first.',
      'This cluster does not serve Ingress in `extensions/v1beta1`. Use `networking.k8s.io/v1`. Its fields may differ.',
      'There is no kind `Deploymnet` in `apps/v1`. Did you mean `Deployment`?',
      // The Deployment that needs it is no second problem.
      'The field `data.key` of `Secret/token` is invalid.',
      // biome-ignore lint/suspicious/noTemplateCurlyInString: the manifest's own variable
      '`${REGISTRY}/user` is not a valid image name. It contains a variable that nothing has replaced.',
    ])
    expect(problems[0]?.effects.map(({ object }) => object.name)).toEqual(['early', 'second'])
    await run.sh('kubectl create secret generic token; kubectl delete deployment user; sleep 2')
    expect(await run.api.problems()).toHaveLength(3)
    await run.sh('kubectl get namespace later -o yaml > app.yaml; kubectl apply -f app.yaml')
    expect(await run.api.problems()).toEqual([])
  },
)

it('gives the reason of a rejected update without the object that the error quotes', async () => {
  const run = await applied(deployment('web', 'image: nginx'), 5)
  const text = deployment('web', 'image: nginx', { pod: 'hostnetwork: true' })
  await run.api.submit({ type: 'apply', text, file: 'app.yaml', dryRun: false })
  await run.sh('sleep 2')
  expect(await run.api.problems()).toMatchObject([
    { evidence: 'strict decoding error: unknown field "spec.template.spec.hostnetwork"' },
  ])
})

it('quotes names from a manifest in the command of a stand-in', async () => {
  const run = await applied(`apiVersion: "a.example.com/v1'; touch made; '"\nkind: Thing\nmetadata: {name: a}`, 5)
  const [problem] = await run.api.problems()
  expect(problem?.cause).toBe('missing-definition')
  await run.sh(problem?.standIn ?? '')
  expect(await run.sh('ls made')).toContain('No such file')
})

it('reports a program that ends and a failed Job, but not the undeclared port of a guessed image', async () => {
  const text = file(
    deployment('hooked', 'image: nginx\n          lifecycle: {postStart: {exec: {command: ["false"]}}}'),
    deployment('brief', 'image: busybox\n          command: [echo, done]'),
    `apiVersion: batch/v1
kind: Job
metadata: {name: migrate}
spec: {backoffLimit: 0, template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox, command: [sh, -c, "echo no schema >&2; exit 3"]}]}}}`,
    deployment('api', 'image: ghcr.io/acme/api:1\n          ports: [{containerPort: 3000}]'),
    service('api', 'ports: [{port: 80, targetPort: 8080}]'),
  )
  const problems = await (await applied(text, 40)).api.problems()
  expect(problems.map(({ title, evidence }) => [title.en, evidence])).toEqual([
    ['The postStart hook of `hooked` fails, so the kubelet stops it.', 'PostStartHook failed'],
    ['The program in `brief` ends, and is restarted each time.', 'done'],
    ['The Job `migrate` has failed: `no schema`.', 'Job has reached the specified backoff limit: no schema'],
  ])
})

it('finds an invalid object in its own file of a directory', async () => {
  const run = await applied(service('first'), 0)
  await run.sh(`mkdir app; kubectl create service clusterip last --tcp=80 --dry-run=client -o yaml > app/z.yaml
echo '{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {}}' | sed '1i ---' > app/a.yaml; kubectl apply -f app`)
  const rejected = (await run.api.problems()).filter(({ cause }) => /^(rejected|unreadable)$/.test(cause))
  expect(rejected.map(({ object, source }) => [object.name, source?.file])).toEqual([['disk', 'app/a.yaml']])
})

it('blames the typo, and not what depends on it', async () => {
  const unreadable = (name: string): string =>
    `apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: ${name}\nspec:\n  replicas: 1\n   paused: true`
  const text = file(
    unreadable('one'),
    service('one'),
    unreadable('two'),
    deployment(
      'orders',
      'image: nginx\n          ports: [{name: http, containerPort: 80}]\n          readinessProbe: {httpGet: {port: htttp}}',
    ),
    service('orders'),
    deployment(
      'caller',
      'image: nginx\n          env:\n            - {name: ORDERS_URL, value: "http://ordrs-api"}\n            - {name: API_URL, value: "http://order:80"}\n            - {name: SHOP_URL, value: "http://orderss"}',
    ),
  )
  const problems = await (await applied(text, 40)).api.problems()
  expect(problems.map(({ object, title }) => `${object.name}: ${title.en}`)).toEqual([
    'one: `app.yaml` has a syntax error near line 7.',
    'two: `app.yaml` has a syntax error near line 22.',
    'caller: There is no Service `orderss`.',
    'orders: The readiness probe of `orders` uses a port named `htttp`, which the container does not have.',
  ])
})

it('checks the addresses that a stand-in never calls', async () => {
  const env = Object.entries({
    PORT_ADDR: 'db:81',
    SUFFIX_HOST: 'db-svc',
    NAMESPACE_URL: 'http://db.prod.svc.cluster.local',
    CORRECT_URL: 'postgres://db:1234@db:80/db',
    HEADLESS_ADDR: 'caller:9000',
    EXTERNAL_URL: 'https://db.example.com:8443',
    OPTIONAL_ADDR: 'assistant:80',
  }).map(([name, value]) => ({ name, value }))
  const text = file(
    deployment('db', 'image: nginx'),
    service('db'),
    deployment('caller', `image: acme/caller:1\n          env: ${JSON.stringify(env)}`),
    service('caller', 'clusterIP: None'),
  )
  const problems = await (await applied(text, 30)).api.problems()
  expect(problems.map(({ title, evidence }) => [title.en, evidence])).toEqual([
    ['The Service `db` is called on port `81`, but has only `80`.', 'PORT_ADDR: db:81'],
    ['There is no Service `db-svc`.', 'SUFFIX_HOST: db-svc'],
    ['There is no Service `db`.', 'NAMESPACE_URL: db.prod.svc.cluster.local'],
  ])
})

it('does not take a ping to a Service for a wrong port', async () => {
  const run = await TestRun.restore(empty)
  await run.sh(`kubectl run web --image=nginx -l app=web; kubectl wait pod/web --for=condition=Ready
    kubectl create service clusterip web --tcp=80 --clusterip=10.96.0.80; ssh worker-1 ping -c 6 -W 1 10.96.0.80 || true`)
  expect(await run.api.problems()).toEqual([])
})

it('does not take a new sandbox, whose address no status can report, for a wrong port', async () => {
  const run = await applied(file(deployment('web', 'image: nginx'), service('web')), 30)
  await run.sh(`ssh control-plane sudo mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/; sleep 30
    for node in worker-1 worker-2; do ssh $node 'sudo crictl stopp $(sudo crictl pods -q --name web)'; done; sleep 30`)
  expect((await run.api.problems()).map(({ cause }) => cause)).toEqual(['component-down'])
})

it('finds the missing TLS Secret of an Ingress, and adds a certificate for its hosts', async () => {
  const text = file(
    deployment('web', 'image: nginx'),
    service('web'),
    'apiVersion: v1\nkind: Secret\nmetadata: {name: web}',
    `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec:
  tls:
    - hosts: [default.example.com]
    - hosts: [shop.example.com]
      secretName: web-tls
  defaultBackend: {service: {name: web, port: {number: 80}}}`,
  )
  const run = await applied(text, 20)
  const problems = await run.api.problems()
  expect(problems.slice(1).map((one) => [one.title.en, one.advice, lineOf(text, one)])).toEqual([
    ['There is no Secret `web-tls`.', undefined, 'secretName: web-tls'],
  ])
  for (const { standIn } of problems) await run.sh(`${standIn}; sleep 5`)
  expect(await run.api.problems()).toEqual([])
  expect(
    await run.sh(
      `kubectl get secret web-tls -o json | jq -r '.data["tls.crt"]' | base64 -d | openssl x509 -noout -text`,
    ),
  ).toContain('DNS:shop.example.com')
})

it('blames the missing certificate of a Gateway, and not its controller', async () => {
  const run = await TestRun.restore(empty)
  const listeners = [{ name: 'https', port: 443, protocol: 'HTTPS', tls: { certificateRefs: [{ name: 'edge-tls' }] } }]
  const spec = { gatewayClassName: 'nginx', listeners }
  const gateway = { apiVersion: 'gateway.networking.k8s.io/v1', kind: 'Gateway', metadata: { name: 'edge' }, spec }
  await run.sh(
    'kubectl create -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.4.1/standard-install.yaml',
  )
  await run.sh(
    'helm install ngf oci://ghcr.io/nginx/charts/nginx-gateway-fabric --set nginx.service.type=NodePort --wait',
  )
  await run.sh(`echo '${JSON.stringify(gateway)}' | kubectl apply -f -; sleep 70`)
  const problems = await run.api.problems()
  expect(titles(problems)).toEqual(['There is no Secret `edge-tls`.'])
  await run.sh(`${problems[0]?.standIn}; sleep 30`)
  expect(await run.api.problems()).toEqual([])
})

it('finds a missing separator and a wrong memory unit', async () => {
  const text = file(
    deployment('small', 'image: nginx\n          resources: {limits: {memory: 128m}}'),
    `${deployment('lost', 'image: nginx')}\n${service('lost')}`,
  )
  const problems = await (await applied(text, 30)).api.problems()
  expect(problems.map((problem) => [problem.title.en, lineOf(text, problem)])).toEqual([
    ['`Deployment/lost` was not created, because no `---` follows it.', 'apiVersion: v1'],
    ['The memory limit of `128m` is too low for `small`.', 'resources: {limits: {memory: 128m}}'],
  ])
})

it('accepts a cluster-scoped object with a namespace a second time', async () => {
  const run = await applied(
    'apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\nmetadata: {name: a, namespace: shop}',
    2,
  )
  expect(await run.sh('kubectl apply -f app.yaml')).toMatch(/a unchanged$/)
  expect(await run.sh(`kubectl patch clusterrole a -p '{"metadata":{"namespace":"shop"}}'`)).toMatch(/\(no change\)$/)
  expect(await run.api.problems()).toEqual([])
})

it('lists an undeclared probe port once as a warning, and not as a problem', async () => {
  const container =
    'image: acme/api:1\n          ports: [{containerPort: 80}]\n          readinessProbe: {httpGet: {port: 81}}'
  const run = await applied(deployment('api', container, { replicas: 2 }), 30)
  expect(await run.api.problems()).toEqual([])
  expect((await run.api.view({ type: 'app', subject: '' })).report).toMatchObject({
    warnings: [{ image: 'acme/api:1', text: { en: expect.stringContaining('Port 81 is not declared') } }],
  })
})

it('gives a long-unschedulable pod the full time to start', async () => {
  const container = 'image: nginx\n          volumeMounts: [{name: a, mountPath: /a}]'
  const pod = 'nodeSelector: {disk: ssd}\n      volumes: [{name: a, hostPath: {path: /absent, type: Directory}}]'
  const run = await applied(deployment('late', container, { pod }), 60)
  const causes = async () => (await run.api.problems()).map(({ cause }) => cause)
  expect(await run.sh('kubectl label node worker-1 disk=ssd; sleep 10; kubectl get events')).toContain('FailedMount')
  expect(await causes()).toEqual([])
  await run.sh('sleep 15')
  expect(await causes()).toEqual(['set-up-failed'])
})

it('points at the workload of a webhook whose pods are not ready, and at its configuration if it has none', async () => {
  const server = deployment('policy', 'image: nginx', { pod: 'nodeSelector: {disk: ssd}' })
  const run = await applied(file(server, service('policy', 'ports: [{port: 443}]')), 5)
  const text = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: policy}
webhooks:
  - name: policy.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig: {service: {name: policy, namespace: default}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]`
  await run.api.submit({ type: 'apply', text, file: 'webhook.yaml', dryRun: false })
  const problemAfter = async (script: string) => {
    await run.sh(`sleep 2; ${script}; sleep 30`)
    return (await run.api.problems()).find(({ cause }) => cause === 'webhook-unreachable')
  }
  const pending = await problemAfter('kubectl create deployment shop --image=nginx')
  expect(pending).toMatchObject({ object: { kind: 'Deployment', name: 'policy' }, source: { file: 'app.yaml' } })
  expect(pending?.advice?.en).toContain('no ready pod')
  const deadlock = await problemAfter('kubectl delete pod -l app=policy')
  expect(deadlock).toMatchObject({ id: pending?.id, source: { file: 'webhook.yaml' } })
  expect(deadlock?.advice).toBeUndefined()
})
