set -e
kubectl create namespace "$NS"

kubectl apply -f https://csi.example.com/driver.yaml
add_echo billing
k apply -f - <<'EOF'
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: network-disk}
provisioner: disk.csi.example.com
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: metrics}
spec:
  serviceName: metrics
  replicas: 2
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: metrics}}
  template:
    metadata: {labels: {app: metrics}}
    spec:
      containers: [{name: app, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {storageClassName: network-disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
EOF
k rollout status statefulset metrics --timeout=4m
for pod in metrics-0 metrics-1; do k exec "$pod" -- touch /data/samples /tmp/started; done
await_deployments
