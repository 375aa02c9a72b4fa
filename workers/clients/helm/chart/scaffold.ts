// The chart that `helm create` writes. Its files, values and helpers have the names of Helm's own starter, so that
// tutorials apply, and its default values render the same objects.

/** `CHARTNAME` stands for the chart's name. */
const files: Readonly<Record<string, string>> = {
  '.helmignore':
    '# Files to leave out of the chart, one glob per line.\n.DS_Store\n.git/\n.gitignore\n*.swp\n*.bak\n*.tmp\n*~\n.idea/\n.vscode/\n',
  'Chart.yaml': `apiVersion: v2
name: CHARTNAME
description: A web server, as a starting point for your own chart

# An application can be installed; a library only provides templates to other charts.
type: application

# The version of this chart. Increase it with every change.
version: 0.1.0

# The version of the application, and the default image tag.
appVersion: "1.16.0"
`,
  'values.yaml': `# The settings of CHARTNAME. Change them for one release with --set or --values.

# How many pods to run, unless autoscaling is on.
replicaCount: 1

image:
  repository: nginx
  # Empty means the appVersion in Chart.yaml.
  tag: ""
  pullPolicy: IfNotPresent
# Secrets with the credentials of a private registry.
imagePullSecrets: []

# Objects are named RELEASE-CHARTNAME. These replace the second part, or all of it.
nameOverride: ""
fullnameOverride: ""

# The identity of the pods in the Kubernetes API.
serviceAccount:
  create: true
  # Empty means the name of the other objects, or "default" if none is created.
  name: ""
  # Whether the pods get a token.
  automount: true
  annotations: {}

# A stable address inside the cluster. The container listens on the same port.
service:
  type: ClusterIP
  port: 80

# Access from outside, through an ingress controller.
ingress:
  enabled: false
  className: ""
  hosts:
    - host: chart-example.local
      paths:
        - pathType: ImplementationSpecific
          path: /
  tls: []
  annotations: {}

# The same through a Gateway. The cluster needs the Gateway API.
httpRoute:
  enabled: false
  hostnames:
    - chart-example.local
  parentRefs:
    - name: gateway
      sectionName: http
  # Each rule takes matches and filters, and leads to the Service.
  rules:
    - matches:
        - path: { type: PathPrefix, value: /headers }
  annotations: {}

# A HorizontalPodAutoscaler. It needs metrics-server, and a CPU request under resources.
autoscaling:
  enabled: false
  minReplicas: 1
  maxReplicas: 100
  targetCPUUtilizationPercentage: 80

# Copied to the container. A failed liveness probe restarts it.
livenessProbe:
  httpGet:
    path: /
    port: http
# A failed readiness probe takes the pod out of the Service.
readinessProbe:
  httpGet:
    path: /
    port: http
resources: {}
securityContext: {}
volumeMounts: []

# Copied to the pod.
podLabels: {}
podAnnotations: {}
podSecurityContext: {}
volumes: []

# Where the pod may run.
nodeSelector: {}
affinity: {}
tolerations: []
`,
  'templates/_helpers.tpl': `{{/* Names are cut to 63 characters, the limit of a DNS label. */}}
{{- define "CHARTNAME.name" -}}
{{- .Values.nameOverride | default .Chart.Name | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* RELEASE-CHART, or just RELEASE if that contains the chart's name. */}}
{{- define "CHARTNAME.fullname" -}}
{{- $name := include "CHARTNAME.name" . }}
{{- $full := ternary .Release.Name (printf "%s-%s" .Release.Name $name) (contains $name .Release.Name) }}
{{- .Values.fullnameOverride | default $full | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* NAME-VERSION as a label value, which cannot contain a plus sign. */}}
{{- define "CHARTNAME.chart" -}}
{{- $version := replace "+" "_" .Chart.Version }}
{{- list .Chart.Name $version | join "-" | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The labels of every object. */}}
{{- define "CHARTNAME.labels" -}}
helm.sh/chart: {{ template "CHARTNAME.chart" . }}
{{ template "CHARTNAME.selectorLabels" . }}
{{- with .Chart.AppVersion }}
app.kubernetes.io/version: {{ quote . }}
{{- end }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* A selector cannot change, so these contain no version. */}}
{{- define "CHARTNAME.selectorLabels" -}}
app.kubernetes.io/name: {{ template "CHARTNAME.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "CHARTNAME.serviceAccountName" -}}
{{- .Values.serviceAccount.name | default (ternary (include "CHARTNAME.fullname" .) "default" .Values.serviceAccount.create) }}
{{- end }}
`,
  'templates/NOTES.txt': `To reach the application:
  kubectl --namespace {{ .Release.Namespace }} port-forward service/{{ include "CHARTNAME.fullname" . }} 8080:{{ .Values.service.port }} &
  curl localhost:8080
`,
  'templates/deployment.yaml': `${header('apps/v1', 'Deployment')}spec:
  {{- if not .Values.autoscaling.enabled }}
  {{- /* Otherwise each upgrade would undo the autoscaler's choice. */}}
  replicas: {{ .Values.replicaCount }}
  {{- end }}
  selector:
    matchLabels:
      {{- nindent 6 (include "CHARTNAME.selectorLabels" .) }}
  template:
    metadata:
${optional(6, 'annotations', 'podAnnotations')}      labels:
        {{- nindent 8 (include "CHARTNAME.labels" .) }}
        {{- if .Values.podLabels }}
        {{- nindent 8 (toYaml .Values.podLabels) }}
        {{- end }}
    spec:
${optional(6, 'imagePullSecrets')}      serviceAccountName: {{ template "CHARTNAME.serviceAccountName" . }}
${optional(6, 'securityContext', 'podSecurityContext')}      containers:
        - name: {{ .Chart.Name }}
${optional(10, 'securityContext')}          {{- $tag := default .Chart.AppVersion .Values.image.tag }}
          image: "{{ .Values.image.repository }}:{{ $tag }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          ports:
            - containerPort: {{ .Values.service.port }}
              name: http
              protocol: TCP
${['livenessProbe', 'readinessProbe', 'resources', 'volumeMounts'].map((field) => optional(10, field)).join('')}${['volumes', 'nodeSelector', 'affinity', 'tolerations'].map((field) => optional(6, field)).join('')}`,
  'templates/service.yaml': `${header('v1', 'Service')}spec:
  type: {{ .Values.service.type }}
  ports:
    - name: http
      protocol: TCP
      port: {{ .Values.service.port }}
      targetPort: http
  selector:
    {{- nindent 4 (include "CHARTNAME.selectorLabels" .) }}
`,
  'templates/serviceaccount.yaml': `{{- if .Values.serviceAccount.create -}}
${header('v1', 'ServiceAccount', 'serviceAccountName')}${optional(2, 'annotations', 'serviceAccount.annotations')}automountServiceAccountToken: {{ .Values.serviceAccount.automount }}
{{- end }}
`,
  'templates/hpa.yaml': `{{- if .Values.autoscaling.enabled }}
${header('autoscaling/v2', 'HorizontalPodAutoscaler')}spec:
  {{- pick .Values.autoscaling "minReplicas" "maxReplicas" | toYaml | nindent 2 }}
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: {{ template "CHARTNAME.fullname" . }}
  metrics:
    {{- range $resource, $target := dict "cpu" .Values.autoscaling.targetCPUUtilizationPercentage "memory" .Values.autoscaling.targetMemoryUtilizationPercentage }}
    {{- if $target }}
    - type: Resource
      resource:
        name: {{ $resource }}
        target:
          type: Utilization
          averageUtilization: {{ $target }}
    {{- end }}
    {{- end }}
{{- end }}
`,
  'templates/ingress.yaml': `{{- if .Values.ingress.enabled -}}
${header('networking.k8s.io/v1', 'Ingress')}${optional(2, 'annotations', 'ingress.annotations')}spec:
  {{- if .Values.ingress.className }}
  ingressClassName: {{ .Values.ingress.className }}
  {{- end }}
${optional(2, 'tls', 'ingress.tls')}  rules:
    {{- range $rule := .Values.ingress.hosts }}
    - host: {{ quote $rule.host }}
      http:
        paths:
          {{- range $rule.paths }}
          - path: {{ .path }}
            pathType: {{ .pathType }}
            backend:
              service:
                name: {{ template "CHARTNAME.fullname" $ }}
                port:
                  number: {{ $.Values.service.port }}
          {{- end }}
    {{- end }}
{{- end }}
`,
  'templates/httproute.yaml': `{{- if .Values.httpRoute.enabled -}}
${header('gateway.networking.k8s.io/v1', 'HTTPRoute')}${optional(2, 'annotations', 'httpRoute.annotations')}spec:
${optional(2, 'parentRefs', 'httpRoute.parentRefs')}${optional(2, 'hostnames', 'httpRoute.hostnames')}  rules:
    {{- range .Values.httpRoute.rules }}
    - backendRefs:
        - name: {{ template "CHARTNAME.fullname" $ }}
          port: {{ $.Values.service.port }}
      {{- with pick . "matches" "filters" }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
    {{- end }}
{{- end }}
`,
  'templates/tests/test-connection.yaml': `apiVersion: v1
kind: Pod
metadata:
  {{- $service := include "CHARTNAME.fullname" . }}
  name: {{ $service }}-test-connection
  annotations:
    {{- /* Only "helm test" creates this pod. The test passes if the Service responds. */}}
    helm.sh/hook: test
  labels:
    {{- nindent 4 (include "CHARTNAME.labels" .) }}
spec:
  restartPolicy: Never
  containers:
    - name: wget
      image: busybox
      command: [wget]
      args: ["{{ $service }}:{{ .Values.service.port }}"]
`,
}

function header(apiVersion: string, kind: string, nameHelper = 'fullname'): string {
  return `apiVersion: ${apiVersion}
kind: ${kind}
metadata:
  name: {{ template "CHARTNAME.${nameHelper}" . }}
  labels:
    {{- nindent 4 (include "CHARTNAME.labels" .) }}
`
}

/** A field that is rendered only if its value is set. */
function optional(indent: number, field: string, value = field): string {
  const lines = [
    `{{- if .Values.${value} }}`,
    `${field}: {{- nindent ${indent + 2} (toYaml .Values.${value}) }}`,
    '{{- end }}',
  ]
  return lines.map((line) => `${' '.repeat(indent)}${line}\n`).join('')
}

export function scaffold(name: string): Record<string, string> {
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [path, text.replaceAll('CHARTNAME', name)]))
}
