kubectl get pods -n kube-system
kubectl -n kube-system logs kube-{{PART}}-control-plane --tail=3
ssh control-plane
sed -i {{#FAULT=flag}}s/--leader-election=/--leader-elect=/{{/FAULT}}{{#FAULT=kubeconfig}}'/--kubeconfig=/s/[.]config/.conf/'{{/FAULT}} /etc/kubernetes/manifests/kube-{{PART}}.yaml
exit
