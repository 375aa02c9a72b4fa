// Web servers and a cache, with the value names of the charts that they stand for.
import {
  type ChartSource,
  claimSpec,
  fullName,
  header,
  indented,
  namespace,
  nameValues,
  optional,
  persistenceValues,
  podValues,
  service,
  when,
  workload,
} from './parts.ts'

const probe = (action: string): string => `readinessProbe:\n  ${action}\n  periodSeconds: 5\n`
const notes = (port: string): string => `To reach it:
  kubectl --namespace ${namespace} port-forward service/${fullName} 8080:${port} &
  curl localhost:8080
`

function autoscaler(path: string, min: string, cpu: string): string {
  return when(
    `${path}.enabled`,
    `${header('HorizontalPodAutoscaler')}spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: ${fullName}}
  minReplicas: {{ ${min} }}
  maxReplicas: {{ ${path}.maxReplicas }}
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: {{ ${path}.${cpu} }}
`,
  )
}

/** Unlike Bitnami's charts, these run the official images, which listen on port 80. */
function webServer(name: string, repository: string, emptyDirs: readonly string[] = ['/tmp']): ChartSource {
  const values = `${nameValues}
image:
  registry: docker.io
  repository: library/${repository}
  # Defaults to the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent

replicaCount: 1
extraEnvVars: []
resources:
  requests: {cpu: 100m, memory: 128Mi}
  limits: {cpu: 150m, memory: 192Mi}
${podValues}
service:
  type: LoadBalancer
  annotations: {}
  ports:
    http: 80
  nodePorts:
    http: ""

ingress:
  enabled: false
  hostname: ${name}.local
  path: /
  pathType: ImplementationSpecific
  ingressClassName: ""
  annotations: {}

autoscaling:
  enabled: false
  minReplicas: 1
  maxReplicas: 11
  targetCPU: 50
`
  const container = `name: ${name}
image: {{ .Values.image.registry }}/{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- with .Values.extraEnvVars }}
env:
  {{- toYaml . | nindent 12 }}
{{- end }}
ports:
  - name: http
    containerPort: 80
${probe('tcpSocket: {port: http}')}`
  const ingress = `${header('Ingress')}${optional(2, 'annotations', '.Values.ingress.annotations')}spec:
  {{- with .Values.ingress.ingressClassName }}
  ingressClassName: {{ . }}
  {{- end }}
  rules:
    - host: {{ .Values.ingress.hostname | quote }}
      http:
        paths:
          - path: {{ .Values.ingress.path }}
            pathType: {{ .Values.ingress.pathType }}
            backend:
              service:
                name: ${fullName}
                port: {name: http}
`
  return {
    description: `The ${name} web server`,
    files: {
      'values.yaml': values,
      'templates/deployment.yaml': workload({
        spec: when('not .Values.autoscaling.enabled', 'replicas: {{ .Values.replicaCount }}\n'),
        container,
        emptyDirs,
      }),
      'templates/svc.yaml': service(fullName, '', '.Values.service', [
        'http',
        '{{ .Values.service.ports.http }}',
        '.Values.service.nodePorts.http',
      ]),
      'templates/ingress.yaml': when('.Values.ingress.enabled', ingress),
      'templates/hpa.yaml': autoscaler('.Values.autoscaling', '.Values.autoscaling.minReplicas', 'targetCPU'),
      'templates/NOTES.txt': notes('{{ .Values.service.ports.http }}'),
    },
  }
}

export const nginx: ChartSource = webServer('nginx', 'nginx')
export const exampleNginx: ChartSource = webServer('nginx', 'nginx', [])
export const apache: ChartSource = webServer('apache', 'httpd')

export const podinfo: ChartSource = {
  description: 'A small web application for demos',
  files: {
    'values.yaml': `${nameValues}
replicaCount: 1
logLevel: info

image:
  repository: ghcr.io/stefanprodan/podinfo
  # Defaults to the chart's appVersion.
  tag: ""

ui:
  color: "#34577c"
  message: ""

resources:
  requests: {cpu: 1m, memory: 16Mi}
${podValues}
service:
  type: ClusterIP
  annotations: {}
  externalPort: 9898
  nodePort: 31198

hpa:
  enabled: false
  maxReplicas: 10
  cpu: 80
`,
    'templates/deployment.yaml': workload({
      spec: when('not .Values.hpa.enabled', 'replicas: {{ .Values.replicaCount }}\n'),
      emptyDirs: ['/data'],
      container: `name: podinfo
image: {{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
command: [./podinfo, --port=9898, --level={{ .Values.logLevel }}]
env:
  - name: PODINFO_UI_COLOR
    value: {{ .Values.ui.color | quote }}
  - name: PODINFO_UI_MESSAGE
    value: {{ .Values.ui.message | quote }}
ports:
  - name: http
    containerPort: 9898
${probe('httpGet: {path: /readyz, port: http}')}`,
    }),
    'templates/service.yaml': service(fullName, '', '.Values.service', [
      'http',
      '{{ .Values.service.externalPort }}',
      '.Values.service.nodePort',
    ]),
    'templates/hpa.yaml': autoscaler('.Values.hpa', '.Values.replicaCount', 'cpu'),
    'templates/NOTES.txt': notes('{{ .Values.service.externalPort }}'),
  },
}

/**
 * The chart of Wheelhouse 1.3 had no volume, so `--reuse-values` gives no `persistence`. A StatefulSet cannot get claim templates
 * later, so such a release has its claim as a separate object.
 */
const redisStorage = `{{- $storage := .Values.master.persistence | default (dict "enabled" true "size" "8Gi") }}
{{- $isEnabled := ne (toString $storage.enabled) "false" }}
{{- $running := (lookup "apps/v1" "StatefulSet" .Release.Namespace (print (include "fullname" .) "-master")).spec }}
{{- $hasOwnClaim := and $isEnabled (not $storage.existingClaim) }}
{{- $firstVolume := first (dig "template" "spec" "volumes" (list dict) ($running | default dict)) }}
{{- $isSeparate := and $running (not $running.volumeClaimTemplates) (not (hasKey $firstVolume "emptyDir")) }}
`
const redisClaim = `redis-data-${fullName}-master-0`

export const redis: ChartSource = {
  description: 'A single Redis server with a password',
  files: {
    'values.yaml': `${nameValues}
image:
  repository: redis
  # Defaults to the chart's appVersion.
  tag: ""

auth:
  enabled: true
  # Default: a random one, which upgrades keep.
  password: ""

master:
  resources: {}
  service:
    type: ClusterIP
    ports:
      redis: 6379
${indented(2, persistenceValues)}`,
    'templates/secret.yaml': when(
      '.Values.auth.enabled',
      `{{- $existing := lookup "v1" "Secret" .Release.Namespace (include "fullname" .) }}
${header('Secret')}data:
  redis-password: {{ .Values.auth.password | toString | b64enc | default (dig "data" "redis-password" (randAlphaNum 10 | b64enc) $existing) | quote }}
`,
    ),
    'templates/master.yaml': `${redisStorage}${workload({
      kind: 'StatefulSet',
      name: `${fullName}-master`,
      component: 'master',
      values: '.Values.master',
      spec: `replicas: 1\nserviceName: ${fullName}-master\n${when('and $hasOwnClaim (not $isSeparate)', `volumeClaimTemplates:\n  - metadata: {name: redis-data}\n${indented(4, claimSpec('$storage'))}`)}`,
      emptyDirs: ['/tmp'],
      pod: `volumes:
{{- if not $isEnabled }}
  - {name: redis-data, emptyDir: {}}
{{- else if or $storage.existingClaim $isSeparate }}
  - name: redis-data
    persistentVolumeClaim:
      claimName: {{ if $storage.existingClaim }}{{ $storage.existingClaim }}{{ else }}${redisClaim}{{ end }}
{{- end }}
`,
      container: `name: redis
image: {{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
args: [redis-server, --appendonly, "yes", --save, ""{{ if .Values.auth.enabled }}, --requirepass, $(REDIS_PASSWORD){{ end }}]
{{- if .Values.auth.enabled }}
env:
  - name: REDIS_PASSWORD
    valueFrom:
      secretKeyRef: {name: ${fullName}, key: redis-password}
{{- end }}
ports:
  - name: redis
    containerPort: 6379
${probe('tcpSocket: {port: redis}')}volumeMounts:
  - {name: redis-data, mountPath: /data}
`,
    })}${when('and $hasOwnClaim $isSeparate', `---\n${header('PersistentVolumeClaim', redisClaim)}  annotations: {helm.sh/resource-policy: keep}\n${claimSpec('$storage')}`)}---\n${service(`${fullName}-master`, 'master', '.Values.master.service', ['redis', '{{ .Values.master.service.ports.redis }}'])}`,
    'templates/NOTES.txt': `Redis is at ${fullName}-master.${namespace}.svc.cluster.local.
${when('.Values.auth.enabled', `To print its password:\n  kubectl --namespace ${namespace} get secret ${fullName} -o jsonpath='{.data.redis-password}' | base64 -d\n`)}`,
  },
}
