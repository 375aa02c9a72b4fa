{{#FAULT=disabled}}ssh "$NODE" systemctl disable --now kubelet{{/FAULT}}
{{#FAULT=config}}ssh "$NODE" 'sed -i s/ca.crt/ca.pem/ /var/lib/kubelet/config.yaml; systemctl restart kubelet'{{/FAULT}}
{{#FAULT=runtime}}ssh "$NODE" systemctl disable --now containerd{{/FAULT}}
{{#FAULT=server}}ssh "$NODE" 'sed -i s/:6443/:6553/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet'{{/FAULT}}
sleep 70
