set -e
kubectl create namespace "$NS"

for app in account files status; do add_echo "$app"; done
k create ingress status --class=nginx --rule='status.example.com/*=status:80'
kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.13.0/deploy/static/provider/baremetal/deploy.yaml
mkdir -p /opt/certs
for pair in a b c; do
  name=my-$pair.example.com
  if [ "$pair" = "$PAIR" ]; then name=my.example.com; fi
  openssl req -x509 -newkey rsa:2048 -nodes -days 90 -subj /CN=portal -addext "subjectAltName=DNS:$name" -keyout "/opt/certs/$pair.key" -out "/opt/certs/$pair.crt"
done
kubectl -n ingress-nginx rollout status deployment ingress-nginx-controller --timeout=5m
await_deployments
sleep 3
