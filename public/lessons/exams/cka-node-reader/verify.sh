holds clusterrole/node-reader '([.rules[].verbs[]] | unique) == ["get", "list"] and ([.rules[].resources[]] | unique) == ["nodes"]'
check 'node-reader allows only get and list on nodes' 'node-reader가 노드의 get과 list만 허용합니다' 1
kubectl get node worker-1 --as="$ACCOUNT" && kubectl get nodes --as="$ACCOUNT" && may_only "$ACCOUNT" 'get,list nodes *'
check 'The user has exactly these permissions' '사용자에게 정확히 이 권한만 있습니다' 2
holds clusterrolebindings "[.items[] | select(.roleRef.name == \"node-reader\").subjects[]? | select(.kind == \"User\").name] | any(. == \"$ACCOUNT\")"
check 'node-reader is bound to the user' 'node-reader가 사용자에게 바인딩되었습니다' 1
same_permissions group:developers
check 'The permissions of developers are unchanged' 'developers 그룹의 권한이 그대로입니다' 0
