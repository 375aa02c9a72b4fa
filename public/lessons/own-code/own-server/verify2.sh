holds deployment/server '.spec.replicas >= 2'
check 'You ask for a second replica' '레플리카를 하나 더 요청합니다'
[ "$(serving server | wc -l)" -ge 2 ]
eventually 'Both pods are ready' '두 파드가 준비됩니다'
did 'update deployments\S* default/server' 'request \S+ 200' 'request \S+ 200'
check 'You visit several times' '여러 번 방문합니다'
