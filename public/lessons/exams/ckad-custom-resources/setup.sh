set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"
define() {
  kubectl apply -f - <<EOF
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: $2.$3}
spec:
  group: $3
  scope: Namespaced
  names: {kind: $1, plural: $2}
  versions:
    - {name: v1beta2, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {$4}}}}}}
EOF
}
define Policy policies alerts.example.com 'channel: {type: string}'
define Restore restores backup.example.com 'backupName: {type: string}'
define Policy policies backup.example.com 'frequency: {type: string, enum: [Hourly, Daily, Weekly]}, source: {type: object, properties: {claimName: {type: string}}}, retentionHours: {type: integer, description: How long a backup is kept.}'
kubectl wait crds --all --for=condition=Established --timeout=1m
k create serviceaccount auditor
k apply -f - <<'EOF'
apiVersion: backup.example.com/v1beta2
kind: Policy
metadata: {name: mail}
spec: {frequency: Hourly}
EOF
