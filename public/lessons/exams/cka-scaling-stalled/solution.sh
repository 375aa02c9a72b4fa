sudo -i
kubectl -n kube-system get pods -l tier=control-plane
echo replicaset > /opt/answers/controller.txt
sed -i s/controler-manager/controller-manager/ /etc/kubernetes/manifests/kube-controller-manager.yaml
grep -e --controllers /etc/kubernetes/manifests/kube-controller-manager.yaml
sed -i s/-replicaset,// /etc/kubernetes/manifests/kube-controller-manager.yaml
