kubectl get pods -n kube-system
{{#FAULT=kubeconfig}}kubectl -n kube-system logs kube-{{PART}}-control-plane --tail=3{{/FAULT}}{{#FAULT=flag}}ssh control-plane grep leader /etc/kubernetes/manifests/kube-{{PART}}.yaml{{/FAULT}}
ssh control-plane
sed -i {{#FAULT=flag}}s/--leader-election=/--leader-elect=/{{/FAULT}}{{#FAULT=kubeconfig}}'/--kubeconfig=/s/[.]config/.conf/'{{/FAULT}} /etc/kubernetes/manifests/kube-{{PART}}.yaml
exit
