node=$(kubectl get pod train -o jsonpath='{.spec.nodeName}')
check 'You apply the pod train' 'train 파드를 적용합니다'
[ -n "$node" ]
eventually 'The scheduler decides' '스케줄러가 판단합니다'
