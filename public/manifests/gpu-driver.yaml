# A driver for simulated GPUs, like the
# Kubernetes DRA example driver. Pods request
# them by DeviceClass. worker-1 has two, listed
# in a ResourceSlice
# (`kubectl get resourceslices -o yaml`).
apiVersion: v1
kind: ServiceAccount
metadata:
  name: dra-example-driver
  namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: dra-example-driver
rules:
  - apiGroups: [resource.k8s.io]
    resources: [resourceclaims]
    verbs: [get, list, watch]
  - apiGroups: [resource.k8s.io]
    resources: [resourceclaims/status]
    verbs: [update]
  - apiGroups: [resource.k8s.io]
    resources: [resourceclaims/driver]
    verbs: ["associated-node:update", "associated-node:patch"]
    resourceNames: [gpu.example.com]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get]
  - apiGroups: [resource.k8s.io]
    resources: [resourceslices]
    verbs: [get, list, watch, create, update, patch, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: dra-example-driver
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: dra-example-driver
subjects:
  - kind: ServiceAccount
    name: dra-example-driver
    namespace: kube-system
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  name: gpu.example.com
spec:
  selectors:
    - cel:
        expression: device.driver == 'gpu.example.com'
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: dra-example-driver-kubeletplugin
  namespace: kube-system
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: dra-example-driver
  template:
    metadata:
      labels:
        app.kubernetes.io/name: dra-example-driver
    spec:
      serviceAccountName: dra-example-driver
      priorityClassName: system-node-critical
      nodeSelector:
        kubernetes.io/hostname: worker-1
      containers:
        - name: plugin
          image: registry.k8s.io/dra-example-driver/dra-example-driver:v0.4.0
          command: [dra-example-kubeletplugin]
          securityContext:
            privileged: true
          env:
            - name: DRIVER_NAME
              value: gpu.example.com
            - name: NUM_DEVICES
              value: "2"
            - name: GPU_DEVICE_STATUS
              value: "true"
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
          volumeMounts:
            - name: plugins-registry
              mountPath: /var/lib/kubelet/plugins_registry
            - name: plugins
              mountPath: /var/lib/kubelet/plugins
            - name: cdi
              mountPath: /var/run/cdi
      volumes:
        - name: plugins-registry
          hostPath:
            path: /var/lib/kubelet/plugins_registry
        - name: plugins
          hostPath:
            path: /var/lib/kubelet/plugins
        - name: cdi
          hostPath:
            path: /var/run/cdi
