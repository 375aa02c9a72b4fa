set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"
add_app billing 1 'nodeName: control-plane'
kubectl create -f - <<'EOF'
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: maintenancewindows.ops.example.com}
spec:
  group: ops.example.com
  scope: Namespaced
  names: {kind: MaintenanceWindow, plural: maintenancewindows}
  versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {hours: {type: integer}}}}}}
EOF
kubectl wait crd/maintenancewindows.ops.example.com --for=condition=Established
for name in kernel storage; do
  k create -f - <<<"{\"apiVersion\":\"ops.example.com/v1\",\"kind\":\"MaintenanceWindow\",\"metadata\":{\"name\":\"$name\"},\"spec\":{\"hours\":2}}"
done
k create rolebinding auditors --clusterrole=view --user=auditor
k get maintenancewindows kernel storage -o jsonpath='{..uid} {.items[*].spec.hours}' > /var/tmp/.windows
await_deployments
