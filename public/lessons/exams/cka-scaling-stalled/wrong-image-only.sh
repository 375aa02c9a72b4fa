sudo -i
echo replicaset > /opt/answers/controller.txt
sed -i s/controler-manager/controller-manager/ /etc/kubernetes/manifests/kube-controller-manager.yaml
