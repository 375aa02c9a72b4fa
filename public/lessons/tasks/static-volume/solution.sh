kubectl apply -f - <<'EOF'
apiVersion: v1
kind: PersistentVolume
metadata:
  name: {{NAME}}
spec:
  storageClassName: manual
  accessModes: [ReadWriteOnce]
  capacity:
    storage: {{SIZE}}
  hostPath:
    path: /srv/{{NAME}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{NAME}}
spec:
  storageClassName: manual
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: {{SIZE}}
---
apiVersion: v1
kind: Pod
metadata: {name: viewer}
spec:
  volumes:
  - name: data
    persistentVolumeClaim:
      claimName: {{NAME}}
  containers:
  - name: nginx
    image: nginx
    volumeMounts: [{name: data, mountPath: /data}]
EOF
