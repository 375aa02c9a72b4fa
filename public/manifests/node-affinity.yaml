# Four placement rules. The first pod selects a
# node by label, the second avoids that node,
# and the third selects the control plane and
# tolerates its taint. The last stays Pending
# until a node has its label:
#   kubectl label node worker-3 disk=ssd
apiVersion: v1
kind: Pod
metadata:
  name: on-worker-1
spec:
  nodeSelector:
    kubernetes.io/hostname: worker-1
  containers:
    - name: web
      image: nginx:1.29
---
apiVersion: v1
kind: Pod
metadata:
  name: not-on-worker-1
spec:
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions:
              - key: kubernetes.io/hostname
                operator: NotIn
                values: ["worker-1"]
  containers:
    - name: web
      image: nginx:1.29
---
apiVersion: v1
kind: Pod
metadata:
  name: on-the-control-plane
spec:
  tolerations:
    - key: node-role.kubernetes.io/control-plane
      operator: Exists
      effect: NoSchedule
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions:
              - key: node-role.kubernetes.io/control-plane
                operator: Exists
  containers:
    - name: web
      image: nginx:1.29
---
apiVersion: v1
kind: Pod
metadata:
  name: on-an-ssd
spec:
  nodeSelector:
    disk: ssd
  containers:
    - name: web
      image: nginx:1.29
