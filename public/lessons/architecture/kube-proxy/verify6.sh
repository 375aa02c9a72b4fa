nodes=$(kubectl get pods -n kube-system -l k8s-app=kube-proxy -o jsonpath='{..nodeName}')
[[ $nodes != *worker-2* ]] && did '(update|delete) (pods|deployments)\S* default/shop\S*'
mistake "The shop's pods are healthy. New ones cannot help while a node does not learn their addresses." 'shop의 파드는 정상입니다. 노드가 주소를 모르는 한 파드를 새로 만들어도 소용없습니다.'
[[ $nodes = *worker-1* && $nodes = *worker-2* ]]
check 'The cause is fixed' '원인 해결'
[ "$RECENTLY_FAILED" = 0 ]
eventually 'No request fails for five seconds' '5초 동안 모든 요청 성공'
