manifest=/etc/kubernetes/manifests/kube-$PART.yaml
{{#FAULT=flag}}ssh control-plane sed -i s/--leader-elect=/--leader-election=/ "$manifest"{{/FAULT}}
{{#FAULT=kubeconfig}}ssh control-plane sed -i "'/--kubeconfig=/s/[.]conf/.config/'" "$manifest"{{/FAULT}}
sleep 45
kubectl create deployment "$APP" --image=nginx --replicas=2
