did 'update deployments default/tickets' 'create pods default/tickets-\S+' || { did 'update deployments default/tickets' && pods_replaced app=tickets; }
check 'You start an update' '업데이트 시작'
rolled_out tickets && [ "$FAILED" -gt 0 ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'The cluster settles' '클러스터 안정화'
