sleep 10
[ "$(kubectl get pods -l app=shop -o jsonpath='{..restartCount}')" = 0 ]
check 'The shop does not restart later'
ps -o comm -p $(ps -o ppid= -C shop) | grep -q containerd-shim
check 'The parent is a shim'
