set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"

add_echo wiki
add_client console
k create configmap site-dns --from-literal=Corefile="$ZONE:53 {
    hosts {
        10.20.0.7 printer.$ZONE
        10.20.0.9 scanner.$ZONE
    }
}"
kubectl create clusterrolebinding site-dns --clusterrole=system:coredns --serviceaccount="$NS:site-dns"
k create serviceaccount site-dns
image=$(kubectl -n kube-system get deployment coredns -o jsonpath='{.spec.template.spec.containers[0].image}')
add_deployment site-dns 1 "serviceAccountName: site-dns, volumes: [{name: config, configMap: {name: site-dns}}], containers: [{name: dns, image: '$image', args: [-conf, /etc/coredns/Corefile], volumeMounts: [{name: config, mountPath: /etc/coredns}]}]"
k expose deployment site-dns --port=53 --protocol=UDP
await_deployments
k wait pod/console --for=condition=Ready --timeout=2m
