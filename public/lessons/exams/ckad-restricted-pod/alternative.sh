kubectl -n {{NS}} delete deployment notes
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: scratch}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 100Mi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: notes}
spec:
  selector: {matchLabels: {app: notes}}
  template:
    metadata: {labels: {app: notes}}
    spec:
      securityContext: {fsGroup: 3000}
      volumes: [{name: scratch, persistentVolumeClaim: {claimName: scratch}}]
      containers:
        - name: nginx
          image: nginxinc/nginx-unprivileged:1.29
          volumeMounts: [{name: scratch, mountPath: /tmp}]
          securityContext:
            runAsNonRoot: true
            runAsUser: {{RUNAS}}
            runAsGroup: 3000
            seccompProfile: {type: RuntimeDefault}
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}
EOF
