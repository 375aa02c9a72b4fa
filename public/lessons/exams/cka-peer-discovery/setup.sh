set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"

add_client console
k apply -f - <<'EOF'
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: store}
spec:
  serviceName: members
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: store}}
  template:
    metadata: {labels: {app: store}}
    spec:
      containers:
        - name: store
          image: nginx
          readinessProbe: {exec: {command: [sh, -c, '[ "$(hostname)" != store-2 ]']}}
EOF
for name in members readers; do
  k create service clusterip "$name" --tcp=80
  k set selector service "$name" app=store
done
k wait pod/console pod/store-0 pod/store-1 --for=condition=Ready --timeout=2m
sleep 2
