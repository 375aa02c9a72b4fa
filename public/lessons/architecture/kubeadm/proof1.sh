sleep 25
[ "$(ssh control-plane journalctl -u kubelet | grep -c 'config.yaml')" -gt 1 ]
check 'The kubelet crashes repeatedly'
