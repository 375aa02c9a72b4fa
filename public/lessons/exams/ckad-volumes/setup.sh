set -e
shop='containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'

kubectl create namespace "$NS"
kubectl apply -f - <<'EOF'
apiVersion: v1
kind: PersistentVolume
metadata: {name: wiki-disk}
spec:
  storageClassName: local-ssd
  capacity: {storage: 2Gi}
  accessModes: [ReadWriteOnce]
  hostPath: {path: /srv/wiki, type: DirectoryOrCreate}
EOF
add_deployment wiki 1 'containers: [{name: app, image: "busybox:1.36", command: [sleep, infinity]}]'
add_deployment billing 1 "$shop"
await_deployments
k exec deploy/wiki -- sh -c "mkdir /data && echo 'The $NS has $SIZE pages' > /data/pages.txt"
