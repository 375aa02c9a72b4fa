// The release manifests of metrics-server. Like the real ones, they do not trust kubeadm's self-signed kubelets.
import type { Download } from '../download.ts'
import { type Fields, grant, manifest, object, rules, workload } from '../manifests.ts'

const id = 'kube-system/metrics-server'
const labels = { 'k8s-app': 'metrics-server' }

function components(version: string, replicas: number): Fields[] {
  const probe = (path: string) => ({ httpGet: { path, port: 'https', scheme: 'HTTPS' }, periodSeconds: 10 })
  const container = {
    name: 'metrics-server',
    image: `registry.k8s.io/metrics-server/metrics-server:v${version}`,
    args: [
      '--cert-dir=/tmp',
      '--secure-port=10250',
      '--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname',
      '--kubelet-use-node-status-port',
      '--metric-resolution=15s',
    ],
    ports: [{ name: 'https', containerPort: 10250, protocol: 'TCP' }],
    livenessProbe: probe('/livez'),
    readinessProbe: { ...probe('/readyz'), initialDelaySeconds: 20 },
    resources: { requests: { cpu: '100m', memory: '200Mi' } },
    securityContext: { readOnlyRootFilesystem: true, runAsNonRoot: true, runAsUser: 1000 },
    volumeMounts: [{ name: 'tmp-dir', mountPath: '/tmp' }],
  }
  const pod = {
    serviceAccountName: 'metrics-server',
    priorityClassName: 'system-cluster-critical',
    containers: [container],
    volumes: [{ name: 'tmp-dir', emptyDir: {} }],
  }
  const aggregated = ['admin', 'edit', 'view'].map((role) => [`rbac.authorization.k8s.io/aggregate-to-${role}`, 'true'])
  const apiService = {
    group: 'metrics.k8s.io',
    version: 'v1beta1',
    groupPriorityMinimum: 100,
    versionPriority: 100,
    insecureSkipTLSVerify: true,
    service: { name: 'metrics-server', namespace: 'kube-system' },
  }
  return [
    object('ServiceAccount', id, {}, { labels }),
    object('ClusterRole', 'system:aggregated-metrics-reader', rules(['metrics.k8s.io', 'pods nodes']), {
      labels: Object.fromEntries(aggregated),
    }),
    ...grant('system:metrics-server', id, rules(['', 'nodes/metrics', 'get'], ['', 'pods nodes'])),
    object(
      'Service',
      id,
      { spec: { selector: labels, ports: [{ name: 'https', port: 443, targetPort: 'https' }] } },
      { labels },
    ),
    workload('Deployment', id, labels, pod, { replicas, strategy: { rollingUpdate: { maxUnavailable: 0 } } }),
    object('APIService', 'v1beta1.metrics.k8s.io', { spec: apiService }, { labels }),
  ]
}

const releases = 'github.com/kubernetes-sigs/metrics-server/releases/download/v{version}'

export const metricsServerSites: readonly Download[] = [
  { url: `${releases}/components.yaml`, latest: '0.8.0', body: ({ version }) => manifest(components(version, 1)) },
  {
    url: `${releases}/(high-availability|high-availability-1.21+).yaml`,
    latest: '0.8.0',
    body: ({ version }) => manifest(components(version, 2)),
  },
]
