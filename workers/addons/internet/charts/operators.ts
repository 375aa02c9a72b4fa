// Charts of operators. Only cert-manager's controller acts on its resources; the other images run as stand-ins.
import { printYaml } from '#workers/apimachinery/yaml-printer.ts'
import { argoCrds } from '../crds/argo-cd.ts'
import { certManagerCrds, certManagerRules } from '../crds/cert-manager.ts'
import { type ChartSource, fullName, namespace, nameValues, rbac, service, when, workload } from './parts.ts'

const standInNote = 'The pods are stand-ins: they start and become ready, but do not act on custom resources.\n'

/** `condition` decides whether the CRDs outlive the release. */
function withKeepPolicy(crds: string, condition: string): string {
  return crds.replace(
    /^metadata:\n/gm,
    `$&  {{- if ${condition} }}\n  annotations:\n    helm.sh/resource-policy: keep\n  {{- end }}\n`,
  )
}

function argoComponent(component: string, key: string, port: number, kind = 'Deployment'): string {
  const name = `${fullName}-${component}`
  return workload({
    kind,
    name,
    component,
    values: `.Values.${key}`,
    spec: `replicas: {{ .Values.${key}.replicas }}\n${kind === 'StatefulSet' ? `serviceName: ${name}\n` : ''}`,
    emptyDirs: ['/tmp'],
    container: `name: ${component}
image: {{ .Values.global.image.repository }}:{{ .Values.global.image.tag | default .Chart.AppVersion }}
args: [/usr/local/bin/argocd-${component}]
ports:
  - name: http
    containerPort: ${port}
`,
  })
}

export const argoCd: ChartSource = {
  description: 'Argo CD, a GitOps delivery tool',
  files: {
    'values.yaml': `${nameValues.replace('""', 'argocd')}
crds:
  install: true
  # Keep the CRDs when the release is uninstalled.
  keep: true

global:
  image:
    repository: quay.io/argoproj/argocd
    # Defaults to the chart's appVersion.
    tag: ""

controller:
  replicas: 1
  resources: {}

repoServer:
  replicas: 1
  resources: {}
  service:
    type: ClusterIP

applicationSet:
  replicas: 1
  resources: {}

server:
  replicas: 1
  resources: {}
  service:
    type: ClusterIP
    servicePortHttp: 80
    nodePortHttp: 30080
`,
    ...Object.fromEntries(
      argoCrds.map(([name, crd]) => [
        `templates/crds/crd-${name}.yaml`,
        when('.Values.crds.install', withKeepPolicy(printYaml(crd), '.Values.crds.keep')),
      ]),
    ),
    'templates/argocd-application-controller/statefulset.yaml': argoComponent(
      'application-controller',
      'controller',
      8082,
      'StatefulSet',
    ),
    'templates/argocd-applicationset/deployment.yaml': argoComponent(
      'applicationset-controller',
      'applicationSet',
      7000,
    ),
    'templates/argocd-repo-server/deployment.yaml': argoComponent('repo-server', 'repoServer', 8081),
    'templates/argocd-repo-server/service.yaml': service(
      `${fullName}-repo-server`,
      'repo-server',
      '.Values.repoServer.service',
      ['http', '8081'],
    ),
    'templates/argocd-server/deployment.yaml': argoComponent('server', 'server', 8080),
    'templates/argocd-server/service.yaml': service(`${fullName}-server`, 'server', '.Values.server.service', [
      'http',
      '{{ .Values.server.service.servicePortHttp }}',
      '.Values.server.service.nodePortHttp',
    ]),
    'templates/NOTES.txt': standInNote,
  },
}

function certManagerComponent(component: string, values: string, name: string): string {
  const isController = component === 'controller'
  return workload({
    name,
    component,
    values,
    spec: `replicas: {{ ${values}.replicaCount }}\n`,
    pod: isController ? `serviceAccountName: ${fullName}\n` : '',
    container: `name: cert-manager-${component}\nimage: quay.io/jetstack/cert-manager-${component}:{{ .Chart.AppVersion }}\n${isController ? `args:\n  - --cluster-resource-namespace=${namespace}\n` : ''}`,
  })
}

export const certManager: ChartSource = {
  description: 'cert-manager, which issues TLS certificates',
  files: {
    'values.yaml': `${nameValues}
crds:
  enabled: false
  # Keep the CRDs when the release is uninstalled.
  keep: true
# The older name of crds.enabled.
installCRDs: false

replicaCount: 1
resources: {}

webhook:
  replicaCount: 1
  resources: {}

cainjector:
  enabled: true
  replicaCount: 1
  resources: {}
`,
    'templates/crds.yaml': when(
      'or .Values.crds.enabled .Values.installCRDs',
      withKeepPolicy(certManagerCrds, '.Values.crds.keep'),
    ),
    'templates/rbac.yaml': rbac(certManagerRules),
    'templates/deployment.yaml': certManagerComponent('controller', '.Values', fullName),
    'templates/webhook-deployment.yaml': certManagerComponent('webhook', '.Values.webhook', `${fullName}-webhook`),
    'templates/cainjector-deployment.yaml': when(
      '.Values.cainjector.enabled',
      certManagerComponent('cainjector', '.Values.cainjector', `${fullName}-cainjector`),
    ),
    'templates/NOTES.txt':
      'Self-signed and CA issuers work. ACME, Vault, Venafi and CA injection are not supported in this simulation.\n',
  },
}

export const openEbs: ChartSource = {
  description: 'The OpenEBS local volume provisioner, as a stand-in that provisions nothing',
  files: {
    'values.yaml': `${nameValues}
resources: {}
`,
    'templates/deployment.yaml': workload({
      name: `${fullName}-localpv-provisioner`,
      spec: 'replicas: 1\n',
      container: 'name: localpv-provisioner\nimage: docker.io/openebs/provisioner-localpv:{{ .Chart.AppVersion }}\n',
    }),
    'templates/NOTES.txt':
      'The pod is a stand-in and provisions nothing. The StorageClass local-path does provision volumes.\n',
  },
}
