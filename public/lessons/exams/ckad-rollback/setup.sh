set -e
k() { kubectl -n "$NS" "$@"; }
# deploy NAME REPLICAS POD_SPEC [LABELS]
deploy() {
  k apply -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: {name: $1}
spec:
  replicas: $2
  selector: {matchLabels: {${4:-app: $1}}}
  template:
    metadata: {labels: {${4:-app: $1}}}
    spec: {terminationGracePeriodSeconds: 2, $3}
EOF
}
shop='containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'
available() { k wait deployments "$@" --for=condition=Available --timeout=3m; }

mkdir -p /opt/answers
kubectl create namespace "$NS"
deploy billing 1 "$shop"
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
available billing
k rollout status statefulset booking --timeout=2m
k patch statefulset booking -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","image":"example/shop:3","env":[{"name":"CURRENCY","value":"EUR"}]}]}}}}'
k get pods $(seq -f booking-%g 0 $((COUNT - 2))) -o jsonpath='{.items[*].metadata.uid}' > /var/tmp/.healthy
k get statefulset booking -o jsonpath='{.status.currentRevision}' > /var/tmp/.revision
sleep 5
