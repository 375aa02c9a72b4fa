set -e
kubectl create namespace "$NS"
mkdir -p /opt/feed/base /opt/feed/production /opt/feed/staging
cd /opt/feed/base
cat > deployment.yaml <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: feed
spec:
  replicas: 1
  selector:
    matchLabels: {app: feed}
  template:
    metadata:
      labels: {app: feed}
    spec:
      containers:
        - name: app
          image: example/shop:1
          envFrom:
            - configMapRef: {name: settings}
EOF
kubectl create service clusterip feed --tcp=80:9000 --dry-run=client -o yaml > service.yaml
cat > kustomization.yaml <<'EOF'
resources: [deployment.yaml, service.yaml]
configMapGenerator:
  - name: settings
    literals: [PORT=9000, LOG_LEVEL=debug]
EOF
for stage in staging production; do
  printf 'resources: [../base]\nlabels:\n  - pairs: {stage: %s}\n    includeSelectors: true\n' $stage > ../$stage/kustomization.yaml
done
echo "namespace: $NS" >> ../staging/kustomization.yaml
cat ./* | sha256sum > /var/lib/feed-base.sum
kubectl apply -k ../staging
await_deployments feed
