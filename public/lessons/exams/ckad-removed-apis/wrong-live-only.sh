cd /opt/catalog
sed -i 's|/v1beta1|/v1|; s|^apiVersion: extensions|apiVersion: apps|' *.yaml
yq -i '.spec.selector.matchLabels.app = "catalog"' deployment.yaml
yq -i '.spec.rules[0].http.paths[0].pathType = "Prefix"' ingress.yaml
yq -i '.spec.rules[0].http.paths[0].backend = {"service": {"name": "catalog", "port": {"number": 80}}}' ingress.yaml
kubectl apply -f /opt/catalog
yq -i 'del(.spec.replicas)' deployment.yaml
