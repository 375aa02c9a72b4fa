[ "$(kubectl get pods -l app=shop -o jsonpath='{..restartCount}')" = '0 0 0' ]
check 'No new pod is restarted'
