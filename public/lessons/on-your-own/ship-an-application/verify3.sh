[ -n "$(field deployment/tickets .spec.template.metadata.annotations)" ]
check 'You start an update' '업데이트를 시작합니다'
rolled_out tickets && [ "$FAILED" -gt 0 ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'The cluster settles' '클러스터가 안정됩니다'
