did '(ok|failed) control-plane kubeadm init'
check 'Run kubeadm init' 'kubeadm init 실행'
