// Charts of the add-ons that the simulation runs.
import { gatewayControllerRules } from '#workers/protocols/gateway.ts'
import {
  type ChartSource,
  fullName,
  header,
  indented,
  namespace,
  nameValues,
  optional,
  podValues,
  rbac,
  service,
  when,
  workload,
} from './parts.ts'

const account = `serviceAccountName: ${fullName}\n`
const podIdentity = `env:
  - name: POD_NAME
    valueFrom:
      fieldRef: {fieldPath: metadata.name}
  - name: POD_NAMESPACE
    valueFrom:
      fieldRef: {fieldPath: metadata.namespace}
`

export const ingressNginx: ChartSource = {
  description: 'The NGINX Ingress controller, without its admission webhook',
  files: {
    'values.yaml': `${nameValues}
controller:
  image:
    registry: registry.k8s.io
    image: ingress-nginx/controller
    # Defaults to the chart's appVersion.
    tag: ""
  replicaCount: 1
  # Entries of the controller's ConfigMap.
  config: {}
  extraArgs: {}
  watchIngressWithoutClass: false
  ingressClassResource:
    name: nginx
    default: false
    controllerValue: k8s.io/ingress-nginx
  hostPort:
    enabled: false
  resources:
    requests: {cpu: 100m, memory: 90Mi}
${indented(2, podValues)}  service:
    type: LoadBalancer
    annotations: {}
    ports: {http: 80, https: 443}
    nodePorts: {http: "", https: ""}
`,
    'templates/rbac.yaml': rbac([
      ['', 'configmaps namespaces nodes pods secrets services'],
      ['', 'events', 'create patch'],
      ['coordination.k8s.io', 'leases', 'get create update'],
      ['discovery.k8s.io', 'endpointslices'],
      ['networking.k8s.io', 'ingressclasses ingresses'],
      ['networking.k8s.io', 'ingresses/status', 'update'],
    ]),
    'templates/controller-configmap.yaml': `${header('ConfigMap', `${fullName}-controller`)}data:
  {{- range $key, $value := .Values.controller.config }}
  {{ $key }}: {{ quote $value }}
  {{- end }}
`,
    'templates/controller-deployment.yaml': workload({
      name: `${fullName}-controller`,
      component: 'controller',
      values: '.Values.controller',
      spec: 'replicas: {{ .Values.controller.replicaCount }}\n',
      pod: account,
      container: `name: controller
{{- with .Values.controller.image }}
image: {{ .registry }}/{{ .image }}:{{ .tag | default (print "v" $.Chart.AppVersion) }}
{{- end }}
args:
  - /nginx-ingress-controller
  - --publish-service=$(POD_NAMESPACE)/${fullName}-controller
  - --election-id=${fullName}-leader
  - --controller-class={{ .Values.controller.ingressClassResource.controllerValue }}
  - --configmap=$(POD_NAMESPACE)/${fullName}-controller
  - --watch-ingress-without-class={{ .Values.controller.watchIngressWithoutClass }}
  {{- range $key, $value := .Values.controller.extraArgs }}
  - --{{ $key }}={{ $value }}
  {{- end }}
${podIdentity}ports:
  {{- range $name, $port := dict "http" 80 "https" 443 }}
  - name: {{ $name }}
    containerPort: {{ $port }}
    {{- if $.Values.controller.hostPort.enabled }}
    hostPort: {{ $port }}
    {{- end }}
  {{- end }}
readinessProbe:
  httpGet: {path: /healthz, port: 10254}
`,
    }),
    'templates/controller-service.yaml': service(
      `${fullName}-controller`,
      'controller',
      '.Values.controller.service',
      ...['http', 'https'].map(
        (name) =>
          [
            name,
            `{{ .Values.controller.service.ports.${name} }}`,
            `.Values.controller.service.nodePorts.${name}`,
          ] as const,
      ),
    ),
    'templates/controller-ingressclass.yaml': `{{- with .Values.controller.ingressClassResource }}
${header('IngressClass', '{{ .name }}')}${indented(2, when('.default', 'annotations:\n  ingressclass.kubernetes.io/is-default-class: "true"\n'))}spec:
  controller: {{ .controllerValue }}
{{- end }}
`,
    'templates/NOTES.txt': `Create an Ingress with ingressClassName: {{ .Values.controller.ingressClassResource.name }}. To find the controller's address and ports:
  kubectl --namespace ${namespace} get service ${fullName}-controller
`,
  },
}

export const metricsServer: ChartSource = {
  description: 'CPU and memory metrics for kubectl top and autoscalers',
  files: {
    'values.yaml': `${nameValues}
image:
  repository: registry.k8s.io/metrics-server/metrics-server
  # Defaults to the chart's appVersion.
  tag: ""

replicas: 1

defaultArgs:
  - --cert-dir=/tmp
  - --kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname
  - --kubelet-use-node-status-port
  - --metric-resolution=15s
# kubeadm's kubelets have self-signed certificates, which need --kubelet-insecure-tls.
args: []

resources:
  requests: {cpu: 100m, memory: 200Mi}
${podValues}
service:
  type: ClusterIP
  port: 443
`,
    'templates/rbac.yaml': rbac([
      ['', 'nodes/metrics', 'get'],
      ['', 'pods nodes'],
    ]),
    'templates/deployment.yaml': workload({
      spec: 'replicas: {{ .Values.replicas }}\n',
      pod: account,
      emptyDirs: ['/tmp'],
      container: `name: metrics-server
image: {{ .Values.image.repository }}:{{ .Values.image.tag | default (print "v" .Chart.AppVersion) }}
args:
  - --secure-port=10250
  {{- range concat .Values.defaultArgs .Values.args }}
  - {{ . }}
  {{- end }}
ports:
  - name: https
    containerPort: 10250
readinessProbe:
  httpGet: {path: /readyz, port: https, scheme: HTTPS}
  initialDelaySeconds: 20
`,
    }),
    'templates/service.yaml': service(fullName, '', '.Values.service', ['https', '{{ .Values.service.port }}']),
    'templates/apiservice.yaml': `${header('APIService', 'v1beta1.metrics.k8s.io')}spec:
  group: metrics.k8s.io
  version: v1beta1
  groupPriorityMinimum: 100
  versionPriority: 100
  insecureSkipTLSVerify: true
  service:
    name: ${fullName}
    namespace: ${namespace}
    port: {{ .Values.service.port }}
`,
    'templates/NOTES.txt': `If the pod does not become ready, read its log. Kubelets with self-signed certificates need
  --set args={--kubelet-insecure-tls}
`,
  },
}

export const gatewayFabric: ChartSource = {
  description: 'A Gateway API controller. Install the Gateway API CRDs first',
  files: {
    'values.yaml': `${nameValues}
nginxGateway:
  gatewayClassName: nginx
  gatewayControllerName: gateway.nginx.org/nginx-gateway-controller
  gatewayClassAnnotations: {}
  image:
    repository: ghcr.io/nginx/nginx-gateway-fabric
    # Defaults to the chart's appVersion.
    tag: ""
  resources: {}
${indented(2, podValues)}  service:
    type: ClusterIP

# The proxy that the controller creates for each Gateway.
nginx:
  replicas: 1
  service:
    type: LoadBalancer
    # For example: [{port: 31437, listenerPort: 80}]
    nodePorts: []
`,
    'templates/rbac.yaml': rbac(gatewayControllerRules),
    'templates/deployment.yaml': workload({
      values: '.Values.nginxGateway',
      spec: 'replicas: 1\n',
      pod: account,
      container: `name: nginx-gateway
image: {{ .Values.nginxGateway.image.repository }}:{{ .Values.nginxGateway.image.tag | default .Chart.AppVersion }}
args:
  - controller
  - --gateway-ctlr-name={{ .Values.nginxGateway.gatewayControllerName }}
  - --gatewayclass={{ .Values.nginxGateway.gatewayClassName }}
  - --service=${fullName}
  - --proxy-replicas={{ .Values.nginx.replicas }}
  - --proxy-service-type={{ .Values.nginx.service.type }}
  {{- range .Values.nginx.service.nodePorts }}
  - --proxy-node-port={{ .listenerPort }}:{{ .port }}
  {{- end }}
${podIdentity}ports:
  - name: agent
    containerPort: 8443
readinessProbe:
  httpGet: {path: /readyz, port: 8081}
  periodSeconds: 2
`,
    }),
    'templates/service.yaml': service(fullName, '', '.Values.nginxGateway.service', ['agent', '443']),
    'templates/gatewayclass.yaml': `${header('GatewayClass', '{{ .Values.nginxGateway.gatewayClassName }}')}${optional(2, 'annotations', '.Values.nginxGateway.gatewayClassAnnotations')}spec:
  controllerName: {{ .Values.nginxGateway.gatewayControllerName }}
`,
    'templates/NOTES.txt': `Create a Gateway with gatewayClassName: {{ .Values.nginxGateway.gatewayClassName }}. It gets a Deployment and a Service named GATEWAY-{{ .Values.nginxGateway.gatewayClassName }}.\n`,
  },
}
