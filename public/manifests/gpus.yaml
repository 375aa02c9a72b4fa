# Three pods request one GPU each, but only two
# exist (apply gpu-driver.yaml first). The third
# stays Pending until another is deleted. Each
# pod gets a ResourceClaim from the template;
# `kubectl logs render-1` shows its device.
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  name: one-gpu
spec:
  spec:
    devices:
      requests:
        - name: gpu
          exactly:
            deviceClassName: gpu.example.com
            selectors:
              - cel:
                  expression: device.capacity['gpu.example.com'].memory.compareTo(quantity('40Gi')) >= 0
---
apiVersion: v1
kind: Pod
metadata:
  name: render-1
  labels:
    app: render
spec:
  containers:
    - name: render
      image: busybox:1.37
      command: [sh, -c, "env | grep GPU_DEVICE; sleep 3600"]
      resources:
        claims:
          - name: gpu
  resourceClaims:
    - name: gpu
      resourceClaimTemplateName: one-gpu
---
apiVersion: v1
kind: Pod
metadata:
  name: render-2
  labels:
    app: render
spec:
  containers:
    - name: render
      image: busybox:1.37
      command: [sh, -c, "env | grep GPU_DEVICE; sleep 3600"]
      resources:
        claims:
          - name: gpu
  resourceClaims:
    - name: gpu
      resourceClaimTemplateName: one-gpu
---
apiVersion: v1
kind: Pod
metadata:
  name: render-3
  labels:
    app: render
spec:
  containers:
    - name: render
      image: busybox:1.37
      command: [sh, -c, "env | grep GPU_DEVICE; sleep 3600"]
      resources:
        claims:
          - name: gpu
  resourceClaims:
    - name: gpu
      resourceClaimTemplateName: one-gpu
