volume=$(kubectl get pv -o jsonpath='{.items[0].metadata.name}')
kubectl patch pv $volume -p '{"spec":{"claimRef":null}}'
kubectl apply -f - <<EOF
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  volumeName: $volume
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
EOF
