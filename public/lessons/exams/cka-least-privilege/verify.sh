can() { k auth can-i "$@" --as="system:serviceaccount:$NS:support"; }
[ "$(answer binding.txt | sed 's|.*/||')" = "$BINDING" ]
check 'The answer names the binding' '답안에 해당 바인딩이 적혀 있습니다' 1
may_only "$NS:support" "get,list pods,pods/log $NS" "get configmaps $NS runbook" 'list nodes *'
check 'It has no permission beyond those asked for' '요구된 것 외의 권한이 없습니다' 2
can get pods && can list pods && can get pods --subresource=log && ! can watch pods && ! can list pods -n default
check 'It reads pods and logs in its namespace only' '자기 네임스페이스에서만 파드와 로그를 읽습니다' 2
can get configmap/runbook && ! can get configmap/pricing && ! can list configmaps && ! can update configmap/runbook
check 'It reads only the ConfigMap runbook' 'runbook 컨피그맵만 읽습니다' 1
can list nodes -A && ! can patch nodes -A
check 'It lists nodes but cannot change them' '노드를 조회하지만 변경할 수는 없습니다' 1
kubectl auth can-i '*' '*' -A --as="system:serviceaccount:$NS:backup" && kubectl auth can-i list pods -A --as=someone --as-group=support && same_permissions "$NS:backup" "$NS:default" group:support
check 'The other accounts keep their permissions' '다른 계정의 권한이 유지됩니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
