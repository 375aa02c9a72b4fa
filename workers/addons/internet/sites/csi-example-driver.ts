// The driver of public/manifests/csi-driver.yaml without that example's class and workload, for lessons that bring their own.
import type { Download } from '../download.ts'

/** `nodePodFields` are more lines for the node plugin's pod spec. */
const manifestWith = (nodePodFields: string): string => `apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: disk.csi.example.com
spec:
  attachRequired: true
---
apiVersion: v1
kind: Namespace
metadata:
  name: csi-example
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: csi-controller
  namespace: csi-example
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: csi-controller
rules:
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [persistentvolumeclaims/status]
    verbs: [patch]
  - apiGroups: [""]
    resources: [events]
    verbs: [create, patch]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses, csinodes]
    verbs: [get]
  - apiGroups: [storage.k8s.io]
    resources: [volumeattachments, volumeattachments/status]
    verbs: [get, list, watch, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: csi-controller
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: csi-controller
subjects:
  - kind: ServiceAccount
    name: csi-controller
    namespace: csi-example
---
# Three sidecars watch the API and call the
# plugin, which also keeps the disks.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: csi-controller
  namespace: csi-example
spec:
  serviceName: csi-storage
  selector:
    matchLabels:
      app: csi-controller
  template:
    metadata:
      labels:
        app: csi-controller
    spec:
      serviceAccountName: csi-controller
      nodeSelector:
        node-role.kubernetes.io/control-plane: ""
      tolerations:
        - key: node-role.kubernetes.io/control-plane
      containers:
        - name: plugin
          image: registry.k8s.io/wheelhouse/csi-example-driver:v1.0.0
          args: [controller]
          volumeMounts:
            - name: storage
              mountPath: /storage
        - name: csi-provisioner
          image: registry.k8s.io/wheelhouse/csi-example-driver:v1.0.0
          args: [provisioner]
        - name: csi-attacher
          image: registry.k8s.io/wheelhouse/csi-example-driver:v1.0.0
          args: [attacher]
        - name: csi-resizer
          image: registry.k8s.io/wheelhouse/csi-example-driver:v1.0.0
          args: [resizer]
      volumes:
        - name: storage
          hostPath:
            path: /var/lib/csi-example
            type: DirectoryOrCreate
---
apiVersion: v1
kind: Service
metadata:
  name: csi-storage
  namespace: csi-example
spec:
  selector:
    app: csi-controller
  ports:
    - port: 3260
---
# Each kubelet calls the plugin on its node.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: csi-node
  namespace: csi-example
spec:
  selector:
    matchLabels:
      app: csi-node
  template:
    metadata:
      labels:
        app: csi-node
    spec:${nodePodFields}
      containers:
        - name: plugin
          image: registry.k8s.io/wheelhouse/csi-example-driver:v1.0.0
          args: [node]
          securityContext:
            privileged: true
          env:
            - name: STORAGE_HOST
              value: csi-storage.csi-example.svc
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
          volumeMounts:
            - name: kubelet
              mountPath: /var/lib/kubelet
              mountPropagation: Bidirectional
      volumes:
        - name: kubelet
          hostPath:
            path: /var/lib/kubelet
`

export const csiDriverManifest: string = manifestWith('')

/** Behind stand-in classes, the plugin must also run on tainted and full nodes, as a provider's does. */
const onEveryNode = `
      priorityClassName: system-node-critical
      tolerations:
        - operator: Exists`

export const csiDriverSites: readonly Download[] = [
  { url: 'csi.example.com/driver.yaml', body: () => csiDriverManifest },
  { url: 'csi.example.com/stand-in.yaml', body: () => manifestWith(onEveryNode) },
]
