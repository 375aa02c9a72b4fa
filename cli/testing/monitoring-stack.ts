// Generates a manifest like a rendered monitoring chart: a Deployment, dashboards as JSON in ConfigMaps, and custom resources.

const times = (count: number, text: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => text(index)).join('')

/** Like a chart's CRDs, it is installed before the rest. */
export const alertRuleCrd = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: alertrules.monitoring.example.com}
spec:
  group: monitoring.example.com
  names: {kind: AlertRule, plural: alertrules}
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
`

const head = `apiVersion: apps/v1
kind: Deployment
metadata: {name: dashboards}
spec:
  selector: {matchLabels: {app: dashboards}}
  template:
    metadata: {labels: {app: dashboards}}
    spec:
      containers: [{name: web, image: nginx}]
`

const panel = (id: number) => ({
  id,
  type: 'timeseries',
  gridPos: { h: 7, w: 12, x: 0, y: id * 7 },
  targets: [{ expr: `sum(rate(cpu_seconds{job="node-${id}"}[5m]))`, refId: 'A' }],
})

const dashboard = (index: number): string => `---
apiVersion: v1
kind: ConfigMap
metadata:
  name: board-${index}
  labels: {dashboard: "1"}
data:
  board.json: |-
    ${JSON.stringify({ panels: Array.from({ length: 80 }, (_, id) => panel(id)) })}
`

const rules = (index: number): string => `---
apiVersion: monitoring.example.com/v1
kind: AlertRule
metadata: {name: rules-${index}}
spec:
  rules:
${times(
  12,
  (id) => `    - alert: TargetDown${id}
      annotations:
        description: '{{ printf "%.4g" $value }}% of the {{ $labels.job }} targets are down.'
      expr: |-
        100 * count(up{job="node-${id}"} == 0) / count(up) > 10
      for: 10m
      labels:
        severity: warning
`,
)}`

/** About `size` characters, and never more. The last object is the ConfigMap `last`. */
export function monitoringStack(size: number): string {
  const last = '---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: last}\n'
  const pair = (index: number): string => dashboard(index) + rules(index)
  return head + times(Math.floor((size - head.length - last.length) / pair(1000).length), pair) + last
}
