holds pod/train 'any(.spec.tolerations[]; (.key // "gpu") == "gpu" and (.effect // "NoSchedule") == "NoSchedule") | not'
mistake 'The toleration does not match the taint `gpu:NoSchedule`, so worker-1 is not even scored.' '톨러레이션이 `gpu:NoSchedule` 테인트와 맞지 않아 worker-1은 점수 계산에서 빠집니다.'
node=$(kubectl get pod train -o jsonpath='{.spec.nodeName}')
check 'You apply the pod train' 'train 파드 적용'
[ -n "$node" ]
eventually 'The scheduler decides' '스케줄러 판단'
fact train "$node"
