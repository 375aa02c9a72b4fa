pod=$(kubectl get pod orders-0 -o jsonpath='{.spec.nodeName} {.status.conditions[?(@.type=="Ready")].status}')
[[ $pod = worker-1* ]] && did 'delete pods' && ! did 'delete nodes|run \S+ kubectl .*(--force|out-of-service)\S*'
mistake 'The pod was already being deleted. An ordinary deletion waits for its kubelet, which will never answer.' '이 파드는 이미 삭제 중이었습니다. 일반적인 삭제는 kubelet의 확인을 기다리는데, 그 kubelet은 영영 응답하지 않습니다.'
[ "$pod" != 'worker-2 True' ] && [ "$(field node/worker-1 '.status.conditions[?(@.type=="Ready")].status')" = True ]
mistake 'worker-1 is running again, but in this task it is beyond repair. Leave it off.' 'worker-1이 다시 켜졌지만, 이 과제에서는 고칠 수 없는 머신입니다. 꺼진 채로 두세요.'
[[ $pod != worker-1* ]] || ! kubectl get node worker-1 || kubectl get node worker-1 -o jsonpath='{.spec.taints}' | grep -q out-of-service
check 'The cluster no longer waits for worker-1' '클러스터가 worker-1을 기다리지 않게 하기'
[ "$pod" = 'worker-2 True' ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'orders-0 answers on worker-2' 'orders-0이 worker-2에서 응답'
