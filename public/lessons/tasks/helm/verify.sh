helm status "$RELEASE" -n sites | grep -q deployed
check 'The release is deployed' '릴리스가 배포되었습니다'
helm get values "$RELEASE" -n sites | grep -q "replicaCount: $COUNT"
check 'Its values set the replicas' '릴리스의 값으로 레플리카 수를 지정했습니다'
[ "$(kubectl get deployments -n sites -o jsonpath='{.items[0].status.readyReplicas}')" = "$COUNT" ]
check 'The pods are ready' '파드가 준비되었습니다'
