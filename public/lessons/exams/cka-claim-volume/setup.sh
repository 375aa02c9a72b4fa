set -e
kubectl create namespace "$NS"
kubectl apply -f - <<EOF
apiVersion: v1
kind: PersistentVolume
metadata: {name: reports}
spec:
  storageClassName: manual
  capacity: {storage: ${SIZE}Gi}
  accessModes: [ReadWriteOnce]
  hostPath: {path: /srv/reports}
EOF
