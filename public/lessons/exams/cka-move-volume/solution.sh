volume=$(kubectl -n {{NS}} get pvc records -o jsonpath='{.spec.volumeName}')
kubectl get pv $volume -o yaml | yq '.spec.persistentVolumeReclaimPolicy = "Retain"' | kubectl replace -f -
kubectl -n {{NS}} delete deployment prototype
kubectl -n {{NS}} delete pvc records scratch
kubectl wait pv/$volume --for=jsonpath='{.status.phase}'=Released --timeout=2m
kubectl get pv $volume -o yaml | yq 'del(.spec.claimRef)' | kubectl replace -f -
kubectl -n {{TARGET}} apply -f - <<EOF
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: records}
spec:
  volumeName: $volume
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
EOF
