kubectl patch pv wiki-disk -p '{"spec":{"claimRef":{"namespace":"{{NS}}","name":"wiki-data"}}}'
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: wiki-data}
spec:
  storageClassName: local-ssd
  volumeName: wiki-disk
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
EOF
kubectl -n {{NS}} create configmap wiki-seed --from-literal=pages="$(kubectl -n {{NS}} exec deploy/wiki -- cat /data/pages.txt)"
kubectl -n {{NS}} replace --force -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: wiki}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: wiki}}
  template:
    metadata: {labels: {app: wiki}}
    spec:
      initContainers:
        - name: seed
          image: busybox:1.36
          command: [sh, -c, '[ -e /disk/pages.txt ] || echo "$pages" > /disk/pages.txt']
          envFrom: [{configMapRef: {name: wiki-seed}}]
          volumeMounts: [{name: disk, mountPath: /disk}]
      containers:
        - name: app
          image: busybox:1.36
          command: [sleep, infinity]
          volumeMounts: [{name: disk, mountPath: /data/}, {name: memory, mountPath: /cache/}]
      volumes:
        - {name: disk, persistentVolumeClaim: {claimName: wiki-data}}
        - {name: memory, emptyDir: {medium: Memory, sizeLimit: {{SIZE}}Mi}}
EOF
