// The chart that `helm create` writes. It has the files, values and helper names of Helm's own starter.

/** `CHARTNAME` stands for the chart's name. */
const files: Readonly<Record<string, string>> = {
  '.helmignore':
    '# Files to leave out of the chart, one glob per line.\n.DS_Store\n.git/\n.gitignore\n*.swp\n*.bak\n*.tmp\n*~\n.idea/\n.vscode/\n',
  'Chart.yaml': `apiVersion: v2
name: CHARTNAME
description: A Helm chart for Kubernetes

# An application can be installed; a library only provides templates to other charts.
type: application

# The version of this chart. Increase it with every change.
version: 0.1.0

# The version of the application, and the default image tag.
appVersion: "1.16.0"
`,
  'values.yaml': `# Default values for CHARTNAME. Override them with --set or --values.

replicaCount: 1

image:
  repository: nginx
  pullPolicy: IfNotPresent
  # Defaults to the chart's appVersion.
  tag: ""

imagePullSecrets: []
nameOverride: ""
fullnameOverride: ""

serviceAccount:
  create: true
  automount: true
  annotations: {}
  # Defaults to the full name of the release.
  name: ""

podAnnotations: {}
podLabels: {}

podSecurityContext: {}
securityContext: {}

service:
  type: ClusterIP
  port: 80

ingress:
  enabled: false
  className: ""
  annotations: {}
  hosts:
    - host: chart-example.local
      paths:
        - path: /
          pathType: ImplementationSpecific
  tls: []

# Needs the Gateway API.
httpRoute:
  enabled: false
  annotations: {}
  parentRefs:
    - name: gateway
      sectionName: http
  hostnames:
    - chart-example.local
  rules:
    - matches:
        - path:
            type: PathPrefix
            value: /headers

resources: {}

livenessProbe:
  httpGet:
    path: /
    port: http
readinessProbe:
  httpGet:
    path: /
    port: http

autoscaling:
  enabled: false
  minReplicas: 1
  maxReplicas: 100
  targetCPUUtilizationPercentage: 80

volumes: []
volumeMounts: []
nodeSelector: {}
tolerations: []
affinity: {}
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

{{- define "CHARTNAME.chart" -}}
{{- printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The labels of every object. */}}
{{- define "CHARTNAME.labels" -}}
helm.sh/chart: {{ include "CHARTNAME.chart" . }}
{{ include "CHARTNAME.selectorLabels" . }}
{{- with .Chart.AppVersion }}
app.kubernetes.io/version: {{ quote . }}
{{- end }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* A selector cannot change, so these contain no version. */}}
{{- define "CHARTNAME.selectorLabels" -}}
app.kubernetes.io/name: {{ include "CHARTNAME.name" . }}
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
  replicas: {{ .Values.replicaCount }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "CHARTNAME.selectorLabels" . | nindent 6 }}
  template:
    metadata:
${optional(6, 'annotations', 'podAnnotations')}      labels:
        {{- include "CHARTNAME.labels" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
${optional(6, 'imagePullSecrets')}      serviceAccountName: {{ include "CHARTNAME.serviceAccountName" . }}
${optional(6, 'securityContext', 'podSecurityContext')}      containers:
        - name: {{ .Chart.Name }}
${optional(10, 'securityContext')}          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          ports:
            - name: http
              containerPort: {{ .Values.service.port }}
              protocol: TCP
${['livenessProbe', 'readinessProbe', 'resources', 'volumeMounts'].map((field) => optional(10, field)).join('')}${['volumes', 'nodeSelector', 'affinity', 'tolerations'].map((field) => optional(6, field)).join('')}`,
  'templates/service.yaml': `${header('v1', 'Service')}spec:
  type: {{ .Values.service.type }}
  ports:
    - port: {{ .Values.service.port }}
      targetPort: http
      protocol: TCP
      name: http
  selector:
    {{- include "CHARTNAME.selectorLabels" . | nindent 4 }}
`,
  'templates/serviceaccount.yaml': `{{- if .Values.serviceAccount.create -}}
${header('v1', 'ServiceAccount', 'serviceAccountName')}${optional(2, 'annotations', 'serviceAccount.annotations')}automountServiceAccountToken: {{ .Values.serviceAccount.automount }}
{{- end }}
`,
  'templates/hpa.yaml': `{{- if .Values.autoscaling.enabled }}
${header('autoscaling/v2', 'HorizontalPodAutoscaler')}spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: {{ include "CHARTNAME.fullname" . }}
  minReplicas: {{ .Values.autoscaling.minReplicas }}
  maxReplicas: {{ .Values.autoscaling.maxReplicas }}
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
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
${optional(2, 'tls', 'ingress.tls')}  rules:
    {{- range .Values.ingress.hosts }}
    - host: {{ .host | quote }}
      http:
        paths:
          {{- range .paths }}
          - path: {{ .path }}
            pathType: {{ .pathType }}
            backend:
              service:
                name: {{ include "CHARTNAME.fullname" $ }}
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
        - name: {{ include "CHARTNAME.fullname" $ }}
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
  name: "{{ include "CHARTNAME.fullname" . }}-test-connection"
  labels:
    {{- include "CHARTNAME.labels" . | nindent 4 }}
  annotations:
    "helm.sh/hook": test
spec:
  containers:
    - name: wget
      image: busybox
      command: ['wget']
      args: ['{{ include "CHARTNAME.fullname" . }}:{{ .Values.service.port }}']
  restartPolicy: Never
`,
}

function header(apiVersion: string, kind: string, nameHelper = 'fullname'): string {
  return `apiVersion: ${apiVersion}
kind: ${kind}
metadata:
  name: {{ include "CHARTNAME.${nameHelper}" . }}
  labels:
    {{- include "CHARTNAME.labels" . | nindent 4 }}
`
}

/** A field that is rendered only if its value is set. */
function optional(indent: number, field: string, value = field): string {
  const lines = [`{{- with .Values.${value} }}`, `${field}:`, `  {{- toYaml . | nindent ${indent + 2} }}`, '{{- end }}']
  return lines.map((line) => `${' '.repeat(indent)}${line}\n`).join('')
}

export function scaffold(name: string): Record<string, string> {
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [path, text.replaceAll('CHARTNAME', name)]))
}
