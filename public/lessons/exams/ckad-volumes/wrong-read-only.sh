kubectl -n {{NS}} exec deploy/wiki -- cat /data/pages.txt > pages.txt
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: wiki-data}
spec:
  storageClassName: local-ssd
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
EOF
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: wiki
spec:
  replicas: 1
  selector:
    matchLabels:
      app: wiki
  template:
    metadata:
      labels:
        app: wiki
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: app
          image: busybox:1.36
          command: [sleep, infinity]
          volumeMounts:
            - name: data
              mountPath: /data
            - name: cache
              mountPath: /cache
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: wiki-data
        - name: cache
          emptyDir:
            medium: Memory
            sizeLimit: {{SIZE}}Mi
EOF
kubectl -n {{NS}} rollout status deployment wiki --timeout=30s && sleep 5
kubectl -n {{NS}} exec -i deploy/wiki -- sh -c 'cat > /data/pages.txt' < pages.txt
kubectl -n {{NS}} get deployment wiki -o yaml | yq '.spec.template.spec.containers[0].volumeMounts[0].readOnly = true' | kubectl replace -f -
