set -e
shop='containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'

mkdir -p /opt/answers
kubectl create namespace "$NS"
add_deployment billing 1 "$shop"
k create service clusterip booking --clusterip=None
k apply -f - <<EOF
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: booking}
spec:
  serviceName: booking
  replicas: $COUNT
  selector: {matchLabels: {app: booking}}
  template:
    metadata: {labels: {app: booking}}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: app
          image: example/shop:1
          readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 1}
EOF
await_deployments billing
k rollout status statefulset booking --timeout=2m
k patch statefulset booking -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","image":"example/shop:3","env":[{"name":"CURRENCY","value":"EUR"}]}]}}}}'
k get pods $(seq -f booking-%g 0 $((COUNT - 2))) -o jsonpath='{.items[*].metadata.uid}' > /var/tmp/.healthy
k get statefulset booking -o jsonpath='{.status.currentRevision}' > /var/tmp/.revision
sleep 5
