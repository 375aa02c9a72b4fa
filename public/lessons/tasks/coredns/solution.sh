kubectl -n kube-system get configmap coredns -o yaml | sed 's/^\( *\)ready$/&\n\1hosts {\n\1  {{ADDRESS}} {{NAME}}\n\1  fallthrough\n\1}/' | kubectl replace -f -
kubectl -n kube-system rollout restart deployment coredns
