sudo -i
echo replicaset-controller > /opt/answers/controller.txt
kubectl -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}' > /root/kubeadm.yaml
yq -i '.controllerManager.extraArgs = [{"name": "controllers", "value": "*,-cronjob,bootstrapsigner,tokencleaner"}]' /root/kubeadm.yaml
kubeadm init phase control-plane controller-manager --config /root/kubeadm.yaml
