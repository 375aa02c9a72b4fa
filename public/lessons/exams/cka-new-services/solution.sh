kubectl -n kube-system logs daemonset/kube-proxy --tail=3
echo userspace > /opt/answers/value.txt
kubectl -n kube-system get configmap kube-proxy -o yaml | sed 's/mode: userspace/mode: iptables/' | kubectl replace -f -
kubectl -n kube-system get daemonset kube-proxy -o yaml | sed '/network.example.com.proxy: enabled/d' | kubectl replace -f -
