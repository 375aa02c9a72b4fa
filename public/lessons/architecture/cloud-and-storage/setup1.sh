set -e
# The driver of the example "A CSI driver".
kubectl apply -f https://csi.example.com/driver.yaml
kubectl apply -f - <<'EOF'
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: csi-disk}
provisioner: disk.csi.example.com
EOF
kubectl apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      nodeSelector: {kubernetes.io/hostname: worker-1}
      containers: [{name: shop, image: "example/shop:1", volumeMounts: [{name: data, mountPath: /data}]}]
      volumes: [{name: data, emptyDir: {}}]
EOF
kubectl expose deployment shop --port=80 --target-port=8080
kubectl rollout status deployment shop
kubectl rollout status -n csi-example statefulset/csi-controller
kubectl exec deploy/shop -- sh -c 'echo "order 1: two mugs" > /data/orders'
kubectl annotate pods -l app=shop example.com/first-order=true
