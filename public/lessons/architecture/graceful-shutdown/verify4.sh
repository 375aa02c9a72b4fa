did 'ok \S+ kubectl .*delete .*--(force|now|grace-period[ =][01])'
mistake 'The pod did not get its grace period. Start the step again, and delete it without --force, --now or --grace-period.' '파드가 유예 기간을 받지 못했습니다. 단계를 다시 시작하고 --force, --now, --grace-period 없이 삭제하세요.'
pod=$(kubectl get pod shop -o jsonpath='{.metadata.deletionTimestamp}' 2>/dev/null || echo gone)
[ -n "$pod" ]
check 'The pod is deleted' '파드 삭제'
[ "$pod" = gone ]
eventually 'The deletion ends' '삭제 완료'
