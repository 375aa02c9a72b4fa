# A ServiceAccount that can only read pods.
# Check its permissions:
#   kubectl auth can-i list pods --as=system:serviceaccount:default:lookout
#   kubectl auth can-i delete pods --as=system:serviceaccount:default:lookout
apiVersion: v1
kind: ServiceAccount
metadata:
  name: lookout
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: pod-reader
rules:
  - apiGroups: [""]
    resources: ["pods"]
    verbs: ["get", "list", "watch"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: lookout-reads-pods
subjects:
  - kind: ServiceAccount
    name: lookout
    namespace: default
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: pod-reader
