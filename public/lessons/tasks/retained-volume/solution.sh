volume=$(kubectl get pv -o jsonpath='{.items[0].metadata.name}')
kubectl wait pv/$volume --for=jsonpath='{.status.phase}'=Released --timeout=2m
kubectl get pv $volume -o yaml | yq 'del(.spec.claimRef)' | kubectl replace -f -
kubectl apply -f - <<EOF
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  volumeName: $volume
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
EOF
