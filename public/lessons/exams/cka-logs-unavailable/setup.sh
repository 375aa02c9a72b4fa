set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"
add_app billing 1 'nodeName: control-plane'
k run audit --image=busybox:1.37 -- sh -c 'echo starting; echo "receipt $(hostname | md5sum | cut -c1-10)"; echo waiting; sleep infinity'
k wait pods --all --for=condition=Ready --timeout=2m
await_deployments
k logs audit | grep '^receipt' > /var/tmp/.receipt
