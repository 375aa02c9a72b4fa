set -e
kubectl create namespace "$NS"

add_echo billing
k create service clusterip broker --clusterip=None
k apply -f - <<'EOF'
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: broker}
spec:
  serviceName: broker
  replicas: 2
  selector: {matchLabels: {app: broker}}
  template:
    metadata: {labels: {app: broker}}
    spec:
      volumes: [{name: data, emptyDir: {}}]
      containers: [{name: redis, image: redis, volumeMounts: [{name: data, mountPath: /data}]}]
EOF
k rollout status statefulset broker --timeout=2m
await_deployments
