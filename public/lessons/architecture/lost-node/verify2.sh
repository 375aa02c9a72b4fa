[ "$(field deployment/shop .spec.replicas)" = 2 ]
check 'The shop asks for two replicas, as it did at first' '쇼핑몰의 레플리카는 처음처럼 두 개' 0
kubectl get pods -l app=shop | grep -q Terminating && [ "$(kubectl get deployment shop -o jsonpath='{.status.readyReplicas}')" = 2 ] && replaced=1
eventually 'The pod is evicted and replaced' '파드 축출과 대체'
# If the eviction came before this step, any look is late enough.
[ -n "$replaced" ] && ! did 'evicted default/shop-\S+' && did 'ok worker-1 crictl ps' ||
  did 'evicted default/shop-\S+' 'ok worker-1 crictl ps'
check 'After that, ask the machine, even if you asked before' '그 뒤에 머신에 직접 확인(미리 했다면 한 번 더)'
fact replaced
