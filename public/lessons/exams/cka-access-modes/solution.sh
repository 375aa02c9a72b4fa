kubectl get pv --show-labels
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: journal}
spec:
  storageClassName: manual
  accessModes: [ReadWriteOncePod]
  resources: {requests: {storage: 1Gi}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: catalog}
spec:
  storageClassName: manual
  accessModes: [ReadOnlyMany]
  selector: {matchLabels: {edition: "{{EDITION}}"}}
  resources: {requests: {storage: 1Gi}}
EOF
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: indexer
spec:
  replicas: 1
  selector:
    matchLabels:
      app: indexer
  template:
    metadata:
      labels:
        app: indexer
    spec:
      containers:
        - name: app
          image: nginx
          volumeMounts:
            - name: journal
              mountPath: /journal
            - name: catalog
              mountPath: /catalog
              readOnly: true
      volumes:
        - name: journal
          persistentVolumeClaim:
            claimName: journal
        - name: catalog
          persistentVolumeClaim:
            claimName: catalog
EOF
