set -e
kubectl apply -f - <<'EOF'
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
EOF
kubectl create deployment "$APP" --image=nginx --replicas=0
kubectl patch deployment "$APP" -p '{"spec":{"replicas":1,"template":{"spec":{"volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"data"}}],"containers":[{"name":"nginx","volumeMounts":[{"name":"data","mountPath":"/data"}]}]}}}}'
kubectl rollout status deployment "$APP"
kubectl exec "deployment/$APP" -- sh -c "echo saved-$SEED > /data/book"
kubectl patch "$(kubectl get pv -o name)" -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
kubectl delete pvc data --wait=false
kubectl delete pods -l app="$APP"
