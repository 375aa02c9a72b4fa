set -e
kubectl create namespace "$NS"

add_deployment web 3 'topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: web}}}], containers: [{name: app, image: nginx}]'
k run simulation --image=nginx --overrides='{"spec":{"nodeName":"worker-2"}}'
k apply -f - <<'EOF'
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: node-agent}
spec:
  selector: {matchLabels: {app: node-agent}}
  template:
    metadata: {labels: {app: node-agent}}
    spec: {containers: [{name: agent, image: nginx}]}
EOF
await_deployments
k wait pod/simulation --for=condition=Ready --timeout=2m
k exec simulation -- touch /tmp/progress
