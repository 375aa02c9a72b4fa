set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"
add_app billing 1 'nodeName: control-plane'
echo "192.168.1.10 $NAME" >> /etc/hosts
cp /etc/kubernetes/pki/ca.crt /var/tmp/.ca.crt
await_deployments
