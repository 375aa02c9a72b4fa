kubectl patch deployment {{APP}} --patch-file /dev/stdin <<'EOF'
spec:
  template:
    spec:
      volumes: [{name: logs, emptyDir: {}}]
      containers:
      - name: busybox
        volumeMounts: [{name: logs, mountPath: /logs}]
      initContainers:
      - name: tail
        image: busybox
        restartPolicy: Always
        command: [sh, -c, "touch /logs/app.log; tail -f /logs/app.log"]
        volumeMounts: [{name: logs, mountPath: /logs}]
EOF
