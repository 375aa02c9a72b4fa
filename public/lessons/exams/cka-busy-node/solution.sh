kubectl -n kube-system logs deployment/metrics-server --tail=3
kubectl -n kube-system get deployment metrics-server -o yaml | yq '.spec.template.spec.containers[0].args += ["--kubelet-insecure-tls"]' | kubectl replace -f -
sleep 60; kubectl -n {{NS}} top pods -l tier=batch --sort-by=cpu
kubectl -n {{NS}} top pods -l tier=batch --sort-by=memory --no-headers | head -n 1 | cut -d- -f1 > /opt/answers/memory.txt
kubectl -n {{NS}} set resources deployment {{BUSY}} --requests=cpu=200m --limits=cpu=200m
