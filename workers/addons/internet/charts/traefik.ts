// The chart of the Traefik proxy, with its Ingress provider.
import {
  type ChartSource,
  fullName,
  header,
  namespace,
  nameValues,
  podValues,
  rbac,
  service,
  when,
  workload,
} from './parts.ts'

export const traefik: ChartSource = {
  description: 'The Traefik proxy, as an Ingress controller',
  files: {
    'values.yaml': `${nameValues}
deployment:
  replicas: 1
resources: {}
${podValues}
ingressClass:
  enabled: true
  isDefaultClass: true
  name: ""

providers:
  kubernetesIngress:
    enabled: true
    allowExternalNameServices: false

logs:
  access:
    enabled: false

additionalArguments: []

service:
  type: LoadBalancer
  annotations: {}

ports:
  web: {exposedPort: 80, nodePort: ""}
  websecure: {exposedPort: 443, nodePort: ""}
`,
    'templates/rbac.yaml': rbac([
      ['', 'services secrets'],
      ['discovery.k8s.io', 'endpointslices'],
      ['networking.k8s.io', 'ingresses ingressclasses'],
      ['networking.k8s.io', 'ingresses/status', 'update'],
    ]),
    'templates/ingressclass.yaml': when(
      '.Values.ingressClass.enabled',
      `${header('IngressClass', '{{ .Values.ingressClass.name | default (include "fullname" $) }}')}  annotations:
    ingressclass.kubernetes.io/is-default-class: {{ .Values.ingressClass.isDefaultClass | quote }}
spec:
  controller: traefik.io/ingress-controller
`,
    ),
    'templates/deployment.yaml': workload({
      spec: 'replicas: {{ .Values.deployment.replicas }}\n',
      pod: `serviceAccountName: ${fullName}\n`,
      emptyDirs: ['/data', '/tmp'],
      container: `name: traefik
image: docker.io/traefik:{{ .Chart.AppVersion }}
args:
  - --entryPoints.web.address=:8000/tcp
  - --entryPoints.websecure.address=:8443/tcp
  - --entryPoints.websecure.http.tls=true
  - --ping=true
  - --accesslog={{ .Values.logs.access.enabled }}
  - --providers.kubernetesingress={{ .Values.providers.kubernetesIngress.enabled }}
  - --providers.kubernetesingress.allowExternalNameServices={{ .Values.providers.kubernetesIngress.allowExternalNameServices }}
  - --providers.kubernetesingress.ingressendpoint.publishedservice=${namespace}/${fullName}
  {{- range .Values.additionalArguments }}
  - {{ . | quote }}
  {{- end }}
ports:
  - {name: web, containerPort: 8000}
  - {name: websecure, containerPort: 8443}
readinessProbe:
  httpGet: {path: /ping, port: 8080}
  initialDelaySeconds: 2
`,
    }),
    'templates/service.yaml': service(
      fullName,
      '',
      '.Values.service',
      ...['web', 'websecure'].map(
        (name) => [name, `{{ .Values.ports.${name}.exposedPort }}`, `.Values.ports.${name}.nodePort`] as const,
      ),
    ),
    'templates/NOTES.txt':
      'Traefik routes Ingresses. Its own resources, such as IngressRoute and Middleware, are not supported in this simulation.\n',
  },
}
