// The static manifests of ingress-nginx, with its admission webhook.
import { compareVersions } from '#workers/lib/compare-versions.ts'
import type { Download } from '../download.ts'
import { githubRepository } from '../github.ts'
import { type Fields, fieldEnv, grant, manifest, object, rules, workload } from '../manifests.ts'

const namespace = 'ingress-nginx'
const account = `${namespace}/ingress-nginx`
const admission = 'ingress-nginx-admission'
const controller = `${namespace}/ingress-nginx-controller`

const labelsOf = (component: string) => ({
  'app.kubernetes.io/component': component,
  'app.kubernetes.io/instance': 'ingress-nginx',
  'app.kubernetes.io/name': 'ingress-nginx',
})
const labels = labelsOf('controller')

const ingressReady = { matchExpressions: [{ key: 'ingress-ready', operator: 'In', values: ['true'] }] }

/** Releases before 1.12 require the label of the node with the port mappings. Unlike upstream, later ones prefer it. */
function onKind(version: string): Fields {
  const preferred = [{ weight: 100, preference: ingressReady }]
  return {
    tolerations: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }],
    ...(compareVersions(version, '1.12') < 0
      ? { nodeSelector: { 'ingress-ready': 'true' } }
      : { affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: preferred } } }),
  }
}

function controllerPod(version: string, provider: string): Fields {
  const probe = { httpGet: { path: '/healthz', port: 10254 }, initialDelaySeconds: 10 }
  const port = (name: string, containerPort: number) => ({
    name,
    containerPort,
    ...(provider === 'kind' && { hostPort: containerPort }),
  })
  const container = {
    name: 'controller',
    image: `registry.k8s.io/ingress-nginx/controller:v${version}`,
    args: [
      '/nginx-ingress-controller',
      ...(provider === 'cloud' ? ['--publish-service=$(POD_NAMESPACE)/ingress-nginx-controller'] : []),
      '--election-id=ingress-nginx-leader',
      '--controller-class=k8s.io/ingress-nginx',
      '--ingress-class=nginx',
      '--configmap=$(POD_NAMESPACE)/ingress-nginx-controller',
      '--validating-webhook=:8443',
      '--validating-webhook-certificate=/usr/local/certificates/cert',
      '--validating-webhook-key=/usr/local/certificates/key',
      ...(provider === 'kind' ? ['--watch-ingress-without-class=true', '--publish-status-address=localhost'] : []),
    ],
    env: [fieldEnv('POD_NAME', 'metadata.name'), fieldEnv('POD_NAMESPACE', 'metadata.namespace')],
    ports: [port('http', 80), port('https', 443), { name: 'webhook', containerPort: 8443 }],
    livenessProbe: { ...probe, failureThreshold: 5 },
    readinessProbe: probe,
    resources: { requests: { cpu: '100m', memory: '90Mi' } },
    volumeMounts: [{ name: 'webhook-cert', mountPath: '/usr/local/certificates/', readOnly: true }],
  }
  return {
    serviceAccountName: 'ingress-nginx',
    containers: [container],
    volumes: [{ name: 'webhook-cert', secret: { secretName: admission } }],
  }
}

/** One Job makes the webhook's certificate, and the other tells the API server to trust it. */
function certificateJob(verb: string, args: readonly string[]): Fields {
  const container = {
    name: verb,
    image: 'registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.3',
    args: [verb, `--namespace=${namespace}`, `--secret-name=${admission}`, ...args],
  }
  const metadata = { labels: labelsOf('admission-webhook') }
  const spec = { serviceAccountName: admission, restartPolicy: 'OnFailure', containers: [container] }
  return object('Job', `${namespace}/${admission}-${verb}`, { spec: { template: { metadata, spec } } }, metadata)
}

function deployment(version: string, provider: string, placement: Fields): string {
  const service = (id: string, spec: Fields, ...ports: (readonly [string, number, string])[]): Fields => {
    const list = ports.map(([name, port, targetPort]) => ({ name, port, targetPort }))
    return object('Service', id, { spec: { ...spec, selector: labels, ports: list } }, { labels })
  }
  const exposure =
    provider === 'baremetal'
      ? { type: 'NodePort' }
      : { type: 'LoadBalancer', ...(provider === 'cloud' && { externalTrafficPolicy: 'Local' }) }
  const webhook = {
    name: 'validate.nginx.ingress.kubernetes.io',
    admissionReviewVersions: ['v1'],
    failurePolicy: 'Fail',
    sideEffects: 'None',
    clientConfig: {
      service: { namespace, name: 'ingress-nginx-controller-admission', path: '/networking/v1/ingresses' },
    },
    rules: [
      {
        apiGroups: ['networking.k8s.io'],
        apiVersions: ['v1'],
        operations: ['CREATE', 'UPDATE'],
        resources: ['ingresses'],
      },
    ],
  }
  const clusterRules = rules(
    ['', 'configmaps namespaces nodes pods secrets services'],
    ['', 'events', 'create patch'],
    ['discovery.k8s.io', 'endpointslices'],
    ['networking.k8s.io', 'ingressclasses ingresses'],
    ['networking.k8s.io', 'ingresses/status', 'update'],
  )
  const jobAccount = `${namespace}/${admission}`
  return manifest([
    object('Namespace', namespace),
    object('ServiceAccount', account),
    object('ServiceAccount', jobAccount),
    ...grant(account, account, rules(['coordination.k8s.io', 'leases', 'get create update'])),
    ...grant(jobAccount, jobAccount, rules(['', 'secrets', 'get create'])),
    ...grant('ingress-nginx', account, clusterRules),
    ...grant(
      admission,
      jobAccount,
      rules(['admissionregistration.k8s.io', 'validatingwebhookconfigurations', 'get update']),
    ),
    object('ConfigMap', controller, {}, { labels }),
    service(controller, exposure, ['http', 80, 'http'], ['https', 443, 'https']),
    service(`${controller}-admission`, {}, ['https-webhook', 443, 'webhook']),
    workload('Deployment', controller, labels, { ...controllerPod(version, provider), ...placement }),
    certificateJob('create', [
      `--host=ingress-nginx-controller-admission,ingress-nginx-controller-admission.${namespace}.svc`,
    ]),
    certificateJob('patch', [`--webhook-name=${admission}`, '--patch-mutating=false', '--patch-failure-policy=Fail']),
    object('IngressClass', 'nginx', { spec: { controller: 'k8s.io/ingress-nginx' } }, { labels }),
    object('ValidatingWebhookConfiguration', admission, { webhooks: [webhook] }),
  ])
}

const repository = githubRepository({
  name: 'kubernetes/ingress-nginx',
  defaultBranch: 'main',
  latest: '1.15.1',
  files: (version) =>
    Object.fromEntries(
      ['baremetal', 'cloud', 'kind'].map((one) => [
        `deploy/static/provider/${one}/deploy.yaml`,
        deployment(version, one, one === 'kind' ? onKind(version) : {}),
      ]),
    ),
})

/** Two pods behind the paths /foo and /bar, as in the guides of minikube and kind. */
function example(container: Fields): string {
  const apps = ['foo', 'bar']
  const paths = apps.map((app) => ({
    pathType: 'Prefix',
    path: `/${app}`,
    backend: { service: { name: `${app}-service`, port: { number: 8080 } } },
  }))
  return manifest([
    ...apps.flatMap((app) => [
      object(
        'Pod',
        `${app}-app`,
        { spec: { containers: [{ name: `${app}-app`, ...container }] } },
        { labels: { app } },
      ),
      object('Service', `${app}-service`, { spec: { selector: { app }, ports: [{ port: 8080 }] } }),
    ]),
    object('Ingress', 'example-ingress', { spec: { rules: [{ http: { paths } }] } }),
  ])
}

const guideFiles: readonly Download[] = [
  {
    url: 'kind.sigs.k8s.io/examples/ingress/deploy-ingress-nginx.yaml',
    body: () => deployment('1.12.1', 'kind', onKind('1.12.1')),
  },
  {
    url: 'kind.sigs.k8s.io/examples/ingress/usage.yaml',
    body: () =>
      example({
        image: 'registry.k8s.io/e2e-test-images/agnhost:2.39',
        command: ['/agnhost', 'serve-hostname', '--http=true', '--port=8080'],
      }),
  },
  {
    url: 'storage.googleapis.com/minikube-site-examples/ingress-example.yaml',
    body: () => example({ image: 'kicbase/echo-server:1.0' }),
  },
]

export const ingressNginxSites: readonly Download[] = [...repository, ...guideFiles]
