set -e
mkdir -p ~/app/base ~/app/overlay
kubectl create deployment web --image=nginx:1.27 --dry-run=client -o yaml > ~/app/base/deployment.yaml
echo 'resources: [deployment.yaml]' > ~/app/base/kustomization.yaml
kubectl create namespace "$STAGE"
