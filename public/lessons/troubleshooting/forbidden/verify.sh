can() { kubectl -n ops auth can-i "$@" --as="system:serviceaccount:ops:$ACCOUNT"; }
can list deployments
check 'It can list Deployments' '디플로이먼트를 조회할 수 있습니다'
may_only "ops:$ACCOUNT" 'get,list,watch deployments.apps,deployments.apps/status,deployments.apps/scale ops'
check 'It has no further access' '그 밖의 권한은 없습니다' 0
