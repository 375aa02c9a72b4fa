kubectl apply -f - <<'EOF'
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: backups.ops.example.com}
spec:
  group: ops.example.com
  scope: Namespaced
  names: {kind: Backup, plural: backups}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              keep:
                type: integer
                maximum: {{MAX}}
EOF
kubectl wait crd/backups.ops.example.com --for=condition=Established
echo '{"apiVersion":"ops.example.com/v1","kind":"Backup","metadata":{"name":"nightly"},"spec":{"keep":5}}' | kubectl apply -f -
