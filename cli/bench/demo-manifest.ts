// An application of services with unknown images.

/** `calls` has, for each service, the services that its settings name. */
export function demoManifest(calls: readonly (readonly number[])[] = [], serviceCount = 12): string {
  return Array.from({ length: serviceCount }, (_, at) => service(at, calls[at] ?? [])).join('---\n')
}

function service(at: number, calls: readonly number[]): string {
  const env = calls.map((other) => ({ name: `SERVICE_${other}_ADDR`, value: `service-${other}:80` }))
  const app = `service-${at}`
  const port = 7000 + at
  const probe = [`grpc: {port: ${port}}`, `httpGet: {path: /healthz, port: ${port}}`, 'exec: {command: [check]}'][
    at % 3
  ]
  return `apiVersion: v1
kind: ServiceAccount
metadata: {name: ${app}}
---
apiVersion: v1
kind: Service
metadata: {name: ${app}}
spec:
  selector: {app: ${app}}
  ports: [{port: 80, targetPort: ${port}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${app}}
spec:
  selector:
    matchLabels: {app: ${app}}
  template:
    metadata:
      labels: {app: ${app}}
    spec:
      serviceAccountName: ${app}
      containers:
      - name: server
        image: example.com/shop/${app}:v1
        env: ${JSON.stringify(env)}
        securityContext: {runAsNonRoot: true, readOnlyRootFilesystem: true}
        resources:
          requests: {cpu: 100m, memory: 64Mi}
          limits: {memory: 128Mi}
        readinessProbe: {${probe}, initialDelaySeconds: 10}
        livenessProbe: {${probe}, initialDelaySeconds: 10}
`
}
