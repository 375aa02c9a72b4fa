sleep 30
[ "$(kubectl get pods -l app=shop -o jsonpath='{..restartCount}')" = 1 ]
check 'The shop restarts once: nothing can start while dockerd shuts down'
