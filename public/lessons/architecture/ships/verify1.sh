kubectl get nodes -l node-role.kubernetes.io/cargo -o name | grep -q worker-1
check 'worker-1 has the role cargo' 'worker-1의 역할이 cargo입니다'
