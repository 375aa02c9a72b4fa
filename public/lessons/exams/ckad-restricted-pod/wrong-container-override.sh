kubectl -n {{NS}} get events --field-selector reason=FailedCreate
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: notes
spec:
  replicas: 1
  selector:
    matchLabels:
      app: notes
  template:
    metadata:
      labels:
        app: notes
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: {{RUNAS}}
        runAsGroup: 3000
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: web
          image: nginxinc/nginx-unprivileged:1.29
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir: {}
EOF
kubectl -n {{NS}} get deployment notes -o json | jq '.spec.template.spec.containers |= . + [.[0] | {name: "helper", image: "busybox:1.36", command: ["sleep", "infinity"], securityContext: (.securityContext + {runAsUser: 7})}]' | kubectl replace -f -
