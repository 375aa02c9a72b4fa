# References a ConfigMap that does not exist, so
# the container cannot be created. To fix it:
#   kubectl create configmap shop-settings --from-literal=CURRENCY=KRW
apiVersion: v1
kind: Pod
metadata:
  name: unconfigured
  labels:
    app: unconfigured
spec:
  containers:
    - name: web
      image: nginx:1.29
      envFrom:
        - configMapRef:
            name: shop-settings
