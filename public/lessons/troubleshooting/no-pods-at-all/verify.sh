[ "$(kubectl get deployment web -n "$NS" -o jsonpath='{.status.readyReplicas}')" = 2 ]
check 'Both pods are ready' '두 파드가 준비되었습니다'
holds quota/budget '.spec | (.hard["requests.cpu"] or .hard.pods) and .scopes == null and .scopeSelector == null'
check 'The quota still exists' '쿼터가 그대로 있습니다' 0
