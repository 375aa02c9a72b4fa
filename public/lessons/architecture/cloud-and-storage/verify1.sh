[ -z "$(kubectl get pods -l app=shop -o jsonpath='{..annotations.example\.com/first-order}')" ]
check 'Replace the pod' '파드 교체'
[ "$(kubectl get deployment shop -o jsonpath='{.status.readyReplicas}')" = 1 ] && did '(create|delete) pods default/shop-\S+|update deployments' 'ok default/shop\S+ (ls|find)|failed default/shop\S+ (ls|cat) (.* )?(/data/)?orders'
check 'List the files in /data' '/data의 파일 목록 보기'
