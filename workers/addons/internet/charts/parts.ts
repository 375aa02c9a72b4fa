// Pieces of template text that the charts share.

export type ChartSource = {
  readonly description: string
  /** Files other than Chart.yaml and the helpers. */
  readonly files: Readonly<Record<string, string>>
}

export const fullName = '{{ include "fullname" $ }}'
export const namespace = '{{ $.Release.Namespace }}'

/** Template names are global, so `qualify` prefixes them with the chart's name. */
export const helpers = `{{- define "fullname" -}}
{{- $name := .Values.nameOverride | default .Chart.Name }}
{{- $full := ternary .Release.Name (printf "%s-%s" .Release.Name $name) (contains $name .Release.Name) }}
{{- .Values.fullnameOverride | default $full | trunc 63 | trimSuffix "-" }}
{{- end }}

{{- define "selectorLabels" -}}
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/name: {{ .Values.nameOverride | default .Chart.Name }}
{{- end }}

{{- define "labels" -}}
{{ include "selectorLabels" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
{{- with .Values.commonLabels }}
{{ toYaml . }}
{{- end }}
{{- end }}
`

export function qualify(chart: string, template: string): string {
  return template.replace(/(define|include) "/g, `$1 "${chart}.`)
}

const apiVersions: Readonly<Record<string, string>> = {
  APIService: 'apiregistration.k8s.io/v1',
  ClusterRole: 'rbac.authorization.k8s.io/v1',
  ClusterRoleBinding: 'rbac.authorization.k8s.io/v1',
  Deployment: 'apps/v1',
  GatewayClass: 'gateway.networking.k8s.io/v1',
  HorizontalPodAutoscaler: 'autoscaling/v2',
  Ingress: 'networking.k8s.io/v1',
  IngressClass: 'networking.k8s.io/v1',
  StatefulSet: 'apps/v1',
}

/** `apiVersion`, `kind` and `metadata`. */
export function header(kind: string, name = fullName): string {
  const isClusterScoped = /^(Cluster|APIService)|Class$/.test(kind)
  return `apiVersion: ${apiVersions[kind] ?? 'v1'}
kind: ${kind}
metadata:
  name: ${name}${isClusterScoped ? '' : `\n  namespace: ${namespace}`}
  labels:
    {{- include "labels" $ | nindent 4 }}
`
}

export function indented(width: number, text: string): string {
  return text.replace(/^(?=.)/gm, ' '.repeat(width))
}

/** A field that is rendered only if the value at `path` is set. */
export function optional(width: number, field: string, path: string): string {
  return indented(width, `{{- with ${path} }}\n${field}:\n  {{- toYaml . | nindent ${width + 2} }}\n{{- end }}\n`)
}

export function when(condition: string, text: string): string {
  return `{{- if ${condition} }}\n${text}{{- end }}\n`
}

function selector(width: number, component: string): string {
  return indented(
    width,
    `{{- include "selectorLabels" $ | nindent ${width} }}\n${component && `app.kubernetes.io/component: ${component}\n`}`,
  )
}

type Workload = {
  readonly kind?: string
  readonly name?: string
  readonly component?: string
  /** The path of the values with `resources`, `nodeSelector` and the like. */
  readonly values?: string
  /** Lines of `spec` before the selector. */
  readonly spec: string
  /** Lines of the pod's spec. */
  readonly pod?: string
  /** Lines of the only container. */
  readonly container: string
  /** The paths at which the container has an emptyDir, which is named after the path's last part. */
  readonly emptyDirs?: readonly string[]
}

export function workload({
  kind = 'Deployment',
  name,
  component = '',
  values = '.Values',
  spec,
  pod = '',
  container,
  emptyDirs = [],
}: Workload): string {
  /** Adds the emptyDirs to a list, which is the last field of `text` if that has it. */
  const withList = (text: string, field: string, entry: (path: string) => string): string =>
    text +
    (emptyDirs.length === 0 || text.includes(`${field}:`) ? '' : `${field}:\n`) +
    emptyDirs.map((path) => `  - {name: ${path.replace(/.*\//, '')}, ${entry(path)}}\n`).join('')
  const podSpec = withList(pod, 'volumes', () => 'emptyDir: {}')
  const containerSpec = withList(container, 'volumeMounts', (path) => `mountPath: ${path}`)
  const scheduling = ['nodeSelector', 'affinity', 'tolerations']
    .map((field) => optional(6, field, `${values}.${field}`))
    .join('')
  return `${header(kind, name)}spec:
${indented(2, spec)}  selector:
    matchLabels:
${selector(6, component)}  template:
    metadata:
${optional(6, 'annotations', `${values}.podAnnotations`)}      labels:
${selector(8, component)}        {{- with ${values}.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
${indented(6, podSpec)}${scheduling}      containers:
        - ${indented(10, containerSpec).trimStart()}${optional(10, 'resources', `${values}.resources`)}`
}

/** The defaults of the values that `workload` reads. */
export const podValues = 'podAnnotations: {}\npodLabels: {}\nnodeSelector: {}\naffinity: {}\ntolerations: []\n'

export const nameValues = 'nameOverride: ""\nfullnameOverride: ""\ncommonLabels: {}\n'

/** `storage` is the path of the values with `size` and `storageClass`. */
export function claimSpec(storage: string): string {
  return `spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: {{ ${storage}.size | quote }}
  {{- with ${storage}.storageClass }}
  storageClassName: {{ ternary "" . (eq . "-") | quote }}
  {{- end }}
`
}

export const persistenceValues = 'persistence:\n  enabled: true\n  existingClaim: ""\n  storageClass: ""\n  size: 8Gi\n'

type Port = readonly [name: string, port: string, nodePortPath?: string]

/** `values` is the path of the values with `type` and `annotations`. Each port targets the container port of its name. */
export function service(name: string, component: string, values: string, ...ports: readonly Port[]): string {
  const entries = ports.map(([portName, port, nodePort]) => {
    const fixed = nodePort
      ? when(`and (ne ${values}.type "ClusterIP") ${nodePort}`, `nodePort: {{ ${nodePort} }}\n`)
      : ''
    return `    - name: ${portName}\n      port: ${port}\n      targetPort: ${portName}\n${indented(6, fixed)}`
  })
  return `${header('Service', name)}${optional(2, 'annotations', `${values}.annotations`)}spec:
  type: {{ ${values}.type }}
  ports:
${entries.join('')}  selector:
${selector(4, component)}`
}

/** `resources` and `verbs` are separated by spaces. */
export type Rule = readonly [group: string, resources: string, verbs?: string]

function ruleList(rules: readonly Rule[]): string {
  const flow = (words: string): string => `[${words.replaceAll(' ', ', ')}]`
  return rules
    .map(
      ([group, resources, verbs = 'get list watch']) =>
        `  - apiGroups: ["${group}"]\n    resources: ${flow(resources)}\n    verbs: ${flow(verbs)}\n`,
    )
    .join('')
}

/** A ServiceAccount with a ClusterRole. */
export function rbac(rules: readonly Rule[]): string {
  return `${header('ServiceAccount')}---
${header('ClusterRole')}rules:
${ruleList(rules)}---
${header('ClusterRoleBinding')}roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: ${fullName}
subjects:
  - kind: ServiceAccount
    name: ${fullName}
    namespace: ${namespace}
`
}
