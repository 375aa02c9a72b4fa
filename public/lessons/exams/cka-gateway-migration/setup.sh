set -e
kubectl create namespace "$NS"

add_echo site
add_echo api
add_echo status
k patch service api --type=merge -p '{"spec":{"ports":[{"name":"rest","port":9000,"targetPort":5678}]}}'
kubectl apply --server-side -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.4.1/standard-install.yaml
helm install ngf oci://ghcr.io/nginx/charts/nginx-gateway-fabric -n nginx-gateway --create-namespace --wait
openssl req -x509 -newkey rsa:2048 -nodes -days 90 -subj "/CN=$HOST" -addext "subjectAltName=DNS:$HOST" -keyout /tmp/tls.key -out /tmp/tls.crt
k create secret tls portal-cert --cert=/tmp/tls.crt --key=/tmp/tls.key
rm /tmp/tls.key /tmp/tls.crt
k create ingress portal --class=retired --rule="$HOST/*=site:80,tls=portal-cert" --rule="$HOST/api*=api:rest" --rule="$HOST/status=status:80"
k create ingress reports --class=retired --rule='reports.example.com/*=status:80'
await_deployments
