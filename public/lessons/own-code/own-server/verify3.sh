did 'create pods default/server\S*' || did 'ok \S+ kubectl .*rollout restart .*server'
check 'You replace the pods' '파드를 교체합니다'
rolled_out server && ! serving server | grep -Ff /tmp/old-pods
eventually 'The new pods are ready' '새 파드가 준비됩니다'
did 'request \S+ 200'
check 'You visit again' '다시 방문합니다'
if [ "$SUCCEEDED" -gt 0 ]; then fact traffic; fi
