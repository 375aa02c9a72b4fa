kubectl describe pod report | grep -q 'memory: *500Gi'
check 'It asks for 500Gi'
