set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"
add_app billing 1 'nodeName: control-plane'
mkdir -p /opt/ca
openssl req -x509 -newkey rsa:2048 -nodes -days 3650 -subj '/CN=Company CA' -keyout /opt/ca/ca.key -out /opt/ca/ca.crt
await_deployments
