kubectl get pods -l app=shop | grep -q Terminating && [ "$(kubectl get deployment shop -o jsonpath='{.status.readyReplicas}')" = 2 ]
eventually 'The pod is evicted and replaced' '파드 축출과 대체'
did 'ok worker-1 crictl ps'
check 'You have asked the machine' '머신에 직접 확인'
