kubectl apply -f - <<'EOF'
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  storageClassName: {{#FAULT=class}}standard-ssd{{/FAULT}}{{#FAULT=mode|size}}manual{{/FAULT}}
  accessModes: [{{#FAULT=mode}}ReadWriteMany{{/FAULT}}{{#FAULT=class|size}}ReadWriteOnce{{/FAULT}}]
  resources:
    requests:
      storage: {{#FAULT=size}}20Gi{{/FAULT}}{{#FAULT=class|mode}}2Gi{{/FAULT}}
EOF
kubectl create deployment "$APP" --image=nginx --replicas=0
kubectl patch deployment "$APP" -p '{"spec":{"replicas":1,"template":{"spec":{"volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"data"}}],"containers":[{"name":"nginx","volumeMounts":[{"name":"data","mountPath":"/data"}]}]}}}}'
sleep 5
