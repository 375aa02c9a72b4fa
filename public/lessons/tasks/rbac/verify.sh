can() { kubectl auth can-i "$@" --as="system:serviceaccount:$NS:$ACCOUNT"; }
kubectl -n "$NS" get serviceaccount "$ACCOUNT"
check 'The ServiceAccount exists' '서비스어카운트가 있습니다'
can get deployments -n "$NS" && can list deployments -n "$NS" && can patch deployments -n "$NS"
check 'It can get, list and patch Deployments' '디플로이먼트를 get, list, patch할 수 있습니다' 3
may_only "$NS:$ACCOUNT" "get,list,patch deployments.apps $NS"
check 'It can do no more than that' '그 이상의 권한은 없습니다' 0
holds rolebindings "any(.items[].subjects // [] | map(.name | endswith(\"$ACCOUNT\")); any and (all | not))"
extra_setting "ServiceAccount/$ACCOUNT" 'is not the only subject of its binding' '바인딩에 다른 주체도 들어 있습니다'
