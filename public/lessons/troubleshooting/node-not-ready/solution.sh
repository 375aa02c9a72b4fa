kubectl get nodes
ssh {{NODE}}
journalctl -u kubelet -n 5 --no-pager
{{#FAULT=disabled}}systemctl enable --now kubelet{{/FAULT}}{{#FAULT=config}}sed -i s/ca.pem/ca.crt/ /var/lib/kubelet/config.yaml; systemctl restart kubelet{{/FAULT}}{{#FAULT=runtime}}systemctl enable --now containerd{{/FAULT}}{{#FAULT=server}}sed -i s/:6553/:6443/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet{{/FAULT}}
exit
