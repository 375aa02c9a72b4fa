set -e
shop='containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'

kubectl create namespace "$NS"
add_deployment visa 1 "$shop"
add_deployment billing 1 "$shop"
helm install cert-manager oci://quay.io/jetstack/charts/cert-manager -n cert-manager --create-namespace --set crds.enabled=true --wait
kubectl apply -f - <<EOF
apiVersion: cert-manager.io/v1
kind: ClusterIssuer
metadata: {name: internal}
spec: {selfSigned: {}}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: retired, namespace: $NS}
spec: {secretName: old-tls, dnsNames: [old.example.com], issuerRef: {name: internal, kind: ClusterIssuer}}
EOF
k wait certificate/retired --for=condition=Ready --timeout=2m
await_deployments
