// The manifests in Argo CD's repository. Its pods are stand-ins, so nothing acts on an Application.
import type { Download } from '../download.ts'
import { githubRepository } from '../github.ts'
import { type Fields, manifest, object, workload } from '../manifests.ts'

function component(name: string, version: string, containerPort: number, servicePort?: number): Fields[] {
  const labels = { 'app.kubernetes.io/name': name }
  const container = { name, image: `quay.io/argoproj/argocd:v${version}`, args: [`/usr/local/bin/${name}`] }
  const pod = { containers: [{ ...container, ports: [{ containerPort }] }] }
  if (servicePort === undefined) return [workload('StatefulSet', name, labels, pod, { serviceName: name })]
  const ports = [{ name: 'http', port: servicePort, targetPort: containerPort }]
  return [object('Service', name, { spec: { selector: labels, ports } }), workload('Deployment', name, labels, pod)]
}

async function files(version: string): Promise<Record<string, string>> {
  const { argoCrds } = await import('../crds/argo-cd.ts')
  const crds = argoCrds.map(([name, crd]) => [`${name}-crd.yaml`, manifest([crd])] as const)
  const components = [
    ...component('argocd-application-controller', version, 8082),
    ...component('argocd-applicationset-controller', version, 7000, 7000),
    ...component('argocd-repo-server', version, 8081, 8081),
    ...component('argocd-server', version, 8080, 80),
  ]
  return {
    ...Object.fromEntries(crds.map(([file, text]) => [`manifests/crds/${file}`, text])),
    'manifests/crds/kustomization.yaml': `resources:\n${crds.map(([file]) => `- ${file}\n`).join('')}`,
    'manifests/install.yaml': manifest([...argoCrds.map(([, crd]) => crd), ...components]),
    'manifests/namespace-install.yaml': manifest(components),
  }
}

export const argoCdSites: readonly Download[] = githubRepository({ name: 'argoproj/argo-cd', latest: '3.2.0', files })
