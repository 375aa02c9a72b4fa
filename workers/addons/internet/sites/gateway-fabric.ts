// The repository of NGINX Gateway Fabric: the Gateway API CRDs that it recommends, and its manifests.
import { gatewayControllerRules } from '#workers/protocols/gateway.ts'
import { definitionOf, open } from '../crds/schema.ts'
import type { Download } from '../download.ts'
import { githubRepository } from '../github.ts'
import { fieldEnv, grant, manifest, object, rules, workload } from '../manifests.ts'

const id = 'nginx-gateway/nginx-gateway'
const labels = { 'app.kubernetes.io/name': 'nginx-gateway' }

function deployment(version: string, serviceType: string): string {
  const container = {
    name: 'nginx-gateway',
    image: `ghcr.io/nginx/nginx-gateway-fabric:${version}`,
    args: ['controller', '--gatewayclass=nginx', '--service=nginx-gateway', `--proxy-service-type=${serviceType}`],
    env: [fieldEnv('POD_NAMESPACE', 'metadata.namespace')],
    readinessProbe: { httpGet: { path: '/readyz', port: 8081 }, periodSeconds: 2 },
  }
  const spec = { controllerName: 'gateway.nginx.org/nginx-gateway-controller' }
  return manifest([
    object('Namespace', 'nginx-gateway'),
    object('ServiceAccount', id),
    ...grant('nginx-gateway', id, rules(...gatewayControllerRules)),
    object('Service', id, { spec: { selector: labels, ports: [{ name: 'agent', port: 443, targetPort: 8443 }] } }),
    workload('Deployment', id, labels, { serviceAccountName: 'nginx-gateway', containers: [container] }),
    object('GatewayClass', 'nginx', { apiVersion: 'gateway.networking.k8s.io/v1', spec }),
  ])
}

async function files(version: string): Promise<Record<string, string>> {
  const { gatewayApiCrds } = await import('../crds/gateway-api.ts')
  const proxy = {
    kind: 'NginxProxy',
    plural: 'nginxproxies',
    versions: ['v1alpha2'],
    description: 'Stored, but not read by the simulated controller.',
    spec: open(''),
  }
  return {
    'config/crd/gateway-api/standard/kustomization.yaml': 'resources:\n- crds.yaml\n',
    'config/crd/gateway-api/standard/crds.yaml': gatewayApiCrds('1.4.1'),
    'deploy/crds.yaml': manifest([definitionOf('gateway.nginx.org', proxy)]),
    'deploy/default/deploy.yaml': deployment(version, 'LoadBalancer'),
    'deploy/nodeport/deploy.yaml': deployment(version, 'NodePort'),
  }
}

export const gatewayFabricSites: readonly Download[] = githubRepository({
  name: '(nginx|nginxinc)/nginx-gateway-fabric',
  defaultBranch: 'main',
  latest: '2.3.0',
  files,
})
