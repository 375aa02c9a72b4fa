set -e
shop='containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'

kubectl create namespace "$NS"
listener='containers: [{name: app, image: hashicorp/http-echo, args: ["-listen=:443", -text=internal], securityContext: {runAsUser: 0}}]'
add_deployment webhooks 1 "$shop"
add_deployment billing 1 "$shop"
add_deployment ledger 1 "$listener"
add_deployment agent 1 "hostNetwork: true, nodeName: control-plane, $listener"
k create service clusterip ledger --tcp=443:443
k apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: default-deny}
spec: {podSelector: {}, policyTypes: [Egress]}
EOF
await_deployments
sleep 2
