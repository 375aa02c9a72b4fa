set -e
kubectl -n kube-system get configmap kube-proxy -o yaml | sed -E 's/^( +mode:).*/\1 userspace/' | kubectl replace -f -
kubectl label node control-plane network.example.com/proxy=enabled
kubectl -n kube-system patch daemonset kube-proxy -p '{"spec":{"template":{"spec":{"nodeSelector":{"network.example.com/proxy":"enabled"}}}}}'
sleep 15
add_app quotes 1
k patch service quotes -p "{\"spec\":{\"type\":\"NodePort\",\"ports\":[{\"port\":80,\"nodePort\":$PORT}]}}"
await_deployments
