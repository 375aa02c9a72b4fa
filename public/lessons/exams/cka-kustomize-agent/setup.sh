set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"
add_app billing 1 'nodeName: control-plane'
mkdir -p /opt/agent/base /opt/agent/production
cd /opt/agent/base
cat > kustomization.yaml <<'EOF'
resources:
  - daemonset.yaml
configMapGenerator:
  - name: agent
    literals:
      - LOG_LEVEL=debug
      - INTERVAL=30s
EOF
cat > daemonset.yaml <<'EOF'
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: agent
spec:
  selector:
    matchLabels:
      app: agent
  template:
    metadata:
      labels:
        app: agent
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: collector
          image: busybox:1.37
          command: [sleep, infinity]
          envFrom:
            - configMapRef:
                name: agent
EOF
cat ./* | sha256sum > /var/tmp/.agent-base
await_deployments
