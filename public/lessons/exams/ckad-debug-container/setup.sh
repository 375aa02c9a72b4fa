set -e
shop='containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'

mkdir -p /opt/answers
kubectl create namespace "$NS"
add_deployment billing 1 "$shop"
k create secret generic vault --from-literal="WHOAMI_PORT_NUMBER=$PORT"
k apply -f - <<'EOF'
apiVersion: v1
kind: Pod
metadata: {name: vault, labels: {app: vault}}
spec:
  containers:
    - name: app
      image: traefik/whoami
      ports: [{name: http, containerPort: 8200}]
      envFrom: [{secretRef: {name: vault}}]
EOF
k expose pod vault --port=80 --target-port=http
k wait pod/vault --for=condition=Ready --timeout=2m
k delete secret vault
k get pod vault -o jsonpath='{.status.containerStatuses[0].containerID}' > /var/lib/vault-container
await_deployments billing
