cat /opt/shipper/ship.sh
kubectl -n {{NS}} create configmap shipper --from-file=/opt/shipper/ship.sh --dry-run=client -o yaml > shipper.yaml
echo 'immutable: true' >> shipper.yaml
kubectl apply -f shipper.yaml
echo token-{{SEED}} > token; kubectl -n {{NS}} create secret generic shipper --from-file=token
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: payments
spec:
  replicas: 1
  selector:
    matchLabels:
      app: payments
  template:
    metadata:
      labels:
        app: payments
    spec:
      terminationGracePeriodSeconds: 1
      initContainers:
        - name: shipper
          image: busybox
          restartPolicy: Always
          command: [sh, /scripts/ship.sh]
          env:
            - name: SITE
              value: {{SITE}}
          volumeMounts:
            - name: audit
              mountPath: /input
            - name: script
              mountPath: /scripts
            - name: token
              mountPath: /etc/shipper
      containers:
        - name: app
          image: busybox
          command: [sh, -c, mkdir -p /var/audit; while true; do echo payment accepted >> /var/audit/audit.log; sleep 5; done]
          volumeMounts:
            - name: audit
              mountPath: /var/audit
      volumes:
        - name: audit
          emptyDir: {}
        - name: script
          configMap:
            name: shipper
        - name: token
          secret:
            secretName: shipper
EOF
