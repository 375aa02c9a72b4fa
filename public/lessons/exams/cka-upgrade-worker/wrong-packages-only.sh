version=$(kubeadm version -o short | tr -d v); kubectl get nodes
ssh worker-1 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-mark unhold kubeadm kubelet kubectl'
ssh worker-1 "apt-get install -y 'kubeadm=$version-*'"
kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data
ssh worker-1 "apt-get install -y 'kubelet=$version-*' 'kubectl=$version-*'; apt-mark hold kubeadm kubelet kubectl; systemctl daemon-reload; systemctl restart kubelet"
kubectl uncordon worker-1
