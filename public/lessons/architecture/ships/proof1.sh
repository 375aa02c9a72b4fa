pods=$(kubectl get pods -n kube-system -o name)
[[ $pods = *coredns*kube-proxy* && $pods != *kubelet* ]]
check 'CoreDNS and kube-proxy are in the list, and the kubelet is not'
