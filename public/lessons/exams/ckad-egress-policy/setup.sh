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

kubectl create namespace "$NS"
listener='containers: [{name: app, image: hashicorp/http-echo, args: ["-listen=:443", -text=internal], securityContext: {runAsUser: 0}}]'
deploy webhooks 1 "$shop"
deploy billing 1 "$shop"
deploy ledger 1 "$listener"
deploy agent 1 "hostNetwork: true, nodeName: control-plane, $listener"
k create service clusterip ledger --tcp=443:443
k apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: default-deny}
spec: {podSelector: {}, policyTypes: [Egress]}
EOF
available --all
sleep 2
