kubectl get pods -n kube-flannel --field-selector spec.nodeName=control-plane -o jsonpath='{..hostNetwork}' | grep -qx true
check "Flannel uses the machine's network"
