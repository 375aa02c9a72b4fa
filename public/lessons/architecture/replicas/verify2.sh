wanted=$(kubectl get replicaset shop -o jsonpath='{.spec.replicas}')
check 'The ReplicaSet shop exists' 'shop 레플리카셋 만들기'
did 'delete pods default/shop(-\S+)?'
check 'One of its pods is deleted' '파드 하나 삭제'
pods=$(kubectl get pods -l app=shop --no-headers)
[ "$(grep -c Running <<<"$pods") $(wc -l <<<"$pods")" = "$wanted $wanted" ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'The cluster settles' '클러스터 안정화'
fact replicas "$wanted"
