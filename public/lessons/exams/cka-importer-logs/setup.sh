set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"
add_app billing 1 'nodeName: control-plane'
k create configmap importer --from-literal=BATCH_SIZE=5000 --from-literal=REGION=eu
k create secret generic importer --from-literal=api-token=example
k apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: importer}
spec:
  selector: {matchLabels: {app: importer}}
  template:
    metadata: {labels: {app: importer}}
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{name: credentials, secret: {secretName: importer}}]
      containers:
        - name: status
          image: busybox:1.37
          command: [sh, -c, 'echo "ERROR no statistics yet, retrying later"; sleep infinity']
        - name: loader
          image: busybox:1.37
          envFrom: [{configMapRef: {name: importer}}]
          volumeMounts: [{name: credentials, mountPath: /etc/importer}]
          command:
            - sh
            - -c
            - |
              echo "INFO starting in region $REGION"
              if ! [ "$BATCH_SIZE" -le {{LIMIT}} ]; then
                echo "ERROR BATCH_SIZE $BATCH_SIZE exceeds {{LIMIT}}" >&2
                echo "WARN the queue was not drained"
                echo "ERROR invalid configuration" >&2
                exit {{CODE}}
              fi
              if ! [ -s /etc/importer/token ]; then echo "FATAL cannot read /etc/importer/token" >&2; exit 1; fi
              echo "INFO importing"
              sleep infinity
EOF
k wait deployment/billing --for=condition=Available --timeout=2m
sleep 15
k get deployment importer -o jsonpath='{..image} {..command}' > /var/tmp/.importer
