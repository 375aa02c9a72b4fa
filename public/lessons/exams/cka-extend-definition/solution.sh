kubectl apply -f - <<'EOF'
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: maintenancewindows.ops.example.com
spec:
  group: ops.example.com
  scope: Namespaced
  names:
    kind: MaintenanceWindow
    plural: maintenancewindows
    shortNames: [{{SHORT}}]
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
                hours:
                  type: integer
                severity:
                  type: string
                  enum: [low, high]
                  default: low
EOF
sleep 2
kubectl -n {{NS}} get maintenancewindow kernel -o yaml | yq '.spec.severity = "high"' | kubectl replace -f -
kubectl create clusterrole maintenance-view --verb=get,list --resource=maintenancewindows.ops.example.com
kubectl label clusterrole maintenance-view rbac.authorization.k8s.io/aggregate-to-view=true
