set -e
shop='containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'

kubectl create namespace "$NS"
for app in web orders stock ledger; do
  add_deployment $app 1 "$shop"
  k create service clusterip $app --tcp=80:8080
done
policy() { echo "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: $1}, spec: {podSelector: $2, policyTypes: [Ingress], ingress: [$3]}}" | sed '1i ---' | k apply -f -; }
policy baseline '{}' ''
policy rule-1 '{}' '{from: [{podSelector: {matchLabels: {role: operations}}}]}'
policy rule-2 '{matchLabels: {exposure: internal}}' '{from: [{podSelector: {matchLabels: {app: web}}}]}'
policy rule-3 '{matchLabels: {app: stock}}' "{from: [{podSelector: {matchLabels: {stock-client: 'true', zone: $ZONE}}}]}"
await_deployments
